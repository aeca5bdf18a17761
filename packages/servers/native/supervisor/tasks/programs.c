#include "tasks/programs.h"

#include <elf.h>
#include <sys/mman.h>

#include "core/call-table.h"
#include "core/machine.h"
#include "core/random.h"
#include "core/tracee.h"
#include "files/paths.h"
#include "tasks/futexes.h"
#include "tasks/memory.h"

enum { MAX_SEGMENTS = 64, STACK_ALIGNMENT = 16, RANDOM_BYTES = 16 };

struct program {
  /* The path that the server requested, and the path passed to the kernel. */
  const char *name, *real_name;
  bool is_script;
  /* A copy of the kernel's stack: the number of arguments, pointers to strings, the auxiliary vector, the strings. */
  uint64_t *words;
  address_t old_stack;
  Elf64_auxv_t *auxiliary;
  /* The lowest used address of the new stack. */
  address_t stack;
  /* How far the program and the dynamic linker were moved. */
  address_t program_shift, linker_shift;
};

static void read_stack(struct program *program, address_t pointer) {
  size_t length = find_mapping(pointer).end - pointer;
  program->old_stack = pointer;
  program->words = allocate(length);
  require(read_memory(pointer, program->words, length) == 0, "read the server's stack");
  uint64_t *variable = program->words + program->words[0] + 2;
  while (*variable != 0) variable += 1;
  program->auxiliary = (Elf64_auxv_t *)(variable + 1);
}

/* Returns the dynamic linker's base address, or 0 for a static program. */
static address_t find_linker(const struct program *program) {
  for (const Elf64_auxv_t *entry = program->auxiliary; entry->a_type != AT_NULL; entry += 1)
    if (entry->a_type == AT_BASE) return entry->a_un.a_val;
  return 0;
}

static bool is_random_segment(const struct mapping *mapping) {
  return mapping->start >= ARCH_LAST_ADDRESS && (mapping->name[0] != '[' || strcmp(mapping->name, "[heap]") == 0);
}

static void move_segments(struct program *program) {
  address_t starts[MAX_SEGMENTS], lengths[MAX_SEGMENTS];
  int count = 0;
  FILE *mappings = open_mappings();
  for (struct mapping each; count < MAX_SEGMENTS && read_mapping(mappings, &each);) {
    starts[count] = each.start;
    lengths[count] = each.end - each.start;
    if (is_random_segment(&each)) count += 1;
  }
  fclose(mappings);
  address_t linker = find_linker(program);
  for (int i = 0; i < count; i += 1) {
    bool is_linker = linker != 0 && starts[i] >= linker;
    address_t *shift = is_linker ? &program->linker_shift : &program->program_shift;
    if (*shift == 0) *shift = (is_linker ? LINKER_ADDRESS : PROGRAM_ADDRESS) - starts[i];
    address_t target = starts[i] + *shift;
    long result = INJECT(SYS_mremap, starts[i], lengths[i], lengths[i], MREMAP_MAYMOVE | MREMAP_FIXED, target);
    errno = -result;
    require(result > 0, "move the program");
  }
}

static address_t push(struct program *program, const void *bytes, size_t length) {
  program->stack -= length;
  require(write_memory(program->stack, bytes, length) == 0, "write the server's stack");
  return program->stack;
}

/* Copies a string to the new stack, hiding the real script path that the kernel passes to an interpreter. */
static address_t push_string(struct program *program, address_t old_address) {
  const char *text = (char *)program->words + (old_address - program->old_stack);
  if (program->is_script && strcmp(text, program->real_name) == 0) text = program->name;
  return push(program, text, strlen(text) + 1);
}

static address_t push_random(struct program *program) {
  char bytes[RANDOM_BYTES];
  fill_random(bytes, sizeof bytes);
  return push(program, bytes, sizeof bytes);
}

static uint64_t adapt_auxiliary(struct program *program, uint64_t type, uint64_t value) {
  switch (type) {
    case AT_PHDR:
    case AT_ENTRY: return value + program->program_shift;
    case AT_BASE: return value + program->linker_shift;
    case AT_EXECFN: return push(program, program->name, strlen(program->name) + 1);
    case AT_PLATFORM: return push_string(program, value);
    case AT_RANDOM: return push_random(program);
    case AT_HWCAP2: return value & ~ARCH_HIDDEN_FEATURES;
    case AT_SYSINFO_EHDR: return SHARED_ADDRESS + offsetof(struct shared, vdso);
    case AT_UID:
    case AT_EUID:
    case AT_GID:
    case AT_EGID: return USER_ID;
    default: return value;
  }
}

static void build_stack(struct program *program) {
  int flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED | MAP_GROWSDOWN;
  INJECT(SYS_mmap, STACK_END - STACK_BYTES, STACK_BYTES, PROT_READ | PROT_WRITE, flags, -1);
  program->stack = STACK_END - STACK_ALIGNMENT;
  for (uint64_t *word = (uint64_t *)program->auxiliary - 1; word > program->words; word -= 1)
    if (*word != 0) *word = push_string(program, *word);
  Elf64_auxv_t *entry = program->auxiliary;
  for (; entry->a_type != AT_NULL; entry += 1)
    entry->a_un.a_val = adapt_auxiliary(program, entry->a_type, entry->a_un.a_val);
  size_t length = (char *)(entry + 1) - (char *)program->words;
  program->stack -= (program->stack - length) % STACK_ALIGNMENT;
  push(program, program->words, length);
}

/* Injected calls need a call instruction. The first ones borrow the entry point, and the rest use shared memory. */
static void enable_injection(registers_t start) {
  long code = patch_code(ARCH_PC(start), ARCH_CALL_INSTRUCTION, CALL_INSTRUCTION_BYTES);
  current->registers = start;
  ARCH_PC(current->registers) += CALL_INSTRUCTION_BYTES;
  map_shared_memory();
  patch_code(ARCH_PC(start), &code, sizeof code);
  ARCH_PC(current->registers) = SHARED_ADDRESS + offsetof(struct shared, call_instruction) + CALL_INSTRUCTION_BYTES;
}

static void prepare_program(struct program *program) {
  registers_t start = read_registers();
  enable_injection(start);
  arch_prepare_program();
  read_stack(program, ARCH_SP(start));
  move_segments(program);
  build_stack(program);
  ARCH_PC(start) += find_linker(program) != 0 ? program->linker_shift : program->program_shift;
  ARCH_SP(start) = program->stack;
  current->registers = start;
  free(program->words);
}

static bool is_running(const struct path *path) {
  char real[PATH_MAX] = "";
  return readlink(real_process_path("exe"), real, sizeof real - 1) > 0 && strcmp(real, path->real) == 0;
}

long on_execve(address_t name, address_t arguments, address_t environment) {
  struct process *process = current->process;
  if (current->tid != process->pid) return refuse(ENOSYS, "execve in another thread than the first");
  char text[PATH_MAX];
  struct path path;
  TRY(read_path(name, text));
  TRY(resolve_existing(AT_FDCWD, name, 0, &path));
  if (S_ISREG(path.status.st_mode) && access(path.real, X_OK) == 0) abandon_all_mutexes(process);
  TRY(INJECT(SYS_execve, lend_path(&path), arguments, environment));
  prepare_program(&(struct program){.name = text, .real_name = path.real, .is_script = !is_running(&path)});
  close_descriptors_at_exec();
  process->inherited.heap_end = HEAP_ADDRESS;
  process->inherited.next_mapping = MAPPINGS_ADDRESS;
  process->borrows_memory = false;
  /* The first exec's arguments are random addresses in the supervisor, which must not end up in the trace. */
  memset(current->call.args, 0, sizeof current->call.args);
  return 0;
}
