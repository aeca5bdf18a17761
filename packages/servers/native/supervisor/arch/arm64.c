/* Handles arm64 registers and the features that would expose the real machine. See arch.h. */
#ifdef __aarch64__

#include <elf.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/uio.h>

#include "core/tracee.h"
#include "tasks/memory.h"
#include "time/clock.h"

#define KERNEL_VDSO_ADDRESS (SHARED_ADDRESS + GIGABYTE / 2)

enum { NUMBER_REGISTER = 8, ZERO_REGISTER = 31 };

long arch_read_call(const registers_t *registers, long args[6]) {
  memcpy(args, registers->regs, 6 * sizeof *args);
  return (int)registers->regs[NUMBER_REGISTER];
}

void arch_load_call(registers_t *registers, long number, const long args[6]) {
  memcpy(registers->regs, args, 6 * sizeof *args);
  registers->regs[NUMBER_REGISTER] = number;
}

void arch_replace_call(pid_t tid, registers_t *registers, long number) {
  ptrace(PTRACE_SETREGSET, tid, NT_ARM_SYSTEM_CALL, &(struct iovec){&(int){number}, sizeof(int)});
}

/* The result goes in the first register, so a partial write leaves the others unchanged. */
void arch_skip_call(pid_t tid, long result) {
  arch_replace_call(tid, NULL, -1);
  ptrace(PTRACE_SETREGSET, tid, NT_PRSTATUS, &(struct iovec){&result, sizeof result});
}

/* ---- The counter. Linux before 6.12 can't trap reads, so we replace them with illegal instructions ---- */

/* The low five bits of each instruction select the destination register. */
enum { REGISTER_BITS = 31, MRS_CNTVCT = 0xd53be040, MRS_CNTVCTSS = 0xd53be0c0, UDF_FOR_COUNTER = 0xba20 };

struct patch {
  struct patch *next;
  /* The offset in the file. */
  address_t offset;
  uint32_t instruction;
};

/* A program or library that has been scanned. The result is reused across boots. */
static struct searched_file {
  struct searched_file *next;
  const char *name;
  struct patch *patches;
} *searched_files;

static void search_section(struct searched_file *file, int fd, const Elf64_Shdr *section) {
  uint32_t *code = allocate(section->sh_size);
  ssize_t count = pread(fd, code, section->sh_size, section->sh_offset) / (ssize_t)sizeof *code;
  for (ssize_t i = 0; i < count; i += 1) {
    uint32_t target = code[i] & REGISTER_BITS, operation = code[i] - target;
    if (operation != MRS_CNTVCT && operation != MRS_CNTVCTSS) continue;
    struct patch *patch = allocate(sizeof *patch);
    *patch = (struct patch){file->patches, section->sh_offset + i * sizeof *code, UDF_FOR_COUNTER | target};
    file->patches = patch;
  }
  free(code);
}

/* Scans by section, because an executable mapping contains constants as well as instructions. */
static void search_sections(struct searched_file *file, int fd) {
  Elf64_Ehdr header;
  if (read(fd, &header, sizeof header) != sizeof header || memcmp(header.e_ident, ELFMAG, SELFMAG) != 0) return;
  for (int i = 0; i < header.e_shnum; i += 1) {
    Elf64_Shdr section;
    if (pread(fd, &section, sizeof section, header.e_shoff + i * sizeof section) != sizeof section) return;
    if (section.sh_flags & SHF_EXECINSTR) search_section(file, fd, &section);
  }
}

static struct patch *find_patches(const char *name) {
  FOR_EACH(file, searched_files)
    if (strcmp(file->name, name) == 0) return file->patches;
  int fd = open(name, O_RDONLY | O_CLOEXEC);
  if (fd < 0) return NULL;
  struct searched_file *file = allocate(sizeof *file);
  *file = (struct searched_file){searched_files, strdup(name)};
  searched_files = file;
  search_sections(file, fd);
  close(fd);
  return file->patches;
}

static void disarm_counter(const struct mapping *mapping) {
  FOR_EACH(patch, find_patches(mapping->name)) {
    address_t distance = patch->offset - mapping->offset;
    if (distance < mapping->end - mapping->start)
      patch_code(mapping->start + distance, &patch->instruction, sizeof patch->instruction);
  }
}

bool arch_emulate_instruction(int signal, registers_t *registers) {
  uint32_t instruction = 0;
  READ(registers->pc, instruction);
  uint32_t target = instruction & REGISTER_BITS;
  if (signal != SIGILL || instruction - target != UDF_FOR_COUNTER) return false;
  uint64_t hertz;
  __asm__("mrs %0, cntfrq_el0" : "=r"(hertz));
  uint64_t ticks = (__int128)read_clock(shared, CLOCK_MONOTONIC) * hertz / SECOND;
  if (target != ZERO_REGISTER) registers->regs[target] = ticks;
  registers->pc += sizeof instruction;
  return true;
}

/* ---- New programs ---- */

/* Moves the kernel's vDSO to a fixed address. Signal handlers return through it, so its address is on the stack. */
static void move_kernel_vdso(void) {
  FILE *mappings = open_mappings();
  for (struct mapping each; read_mapping(mappings, &each);) {
    if (strcmp(each.name, "[vdso]") != 0) continue;
    size_t length = each.end - each.start;
    INJECT(SYS_mremap, each.start, length, length, MREMAP_MAYMOVE | MREMAP_FIXED, KERNEL_VDSO_ADDRESS);
    break;
  }
  fclose(mappings);
}

void arch_prepare_supervisor(void) {}

void arch_prepare_program(void) {
  /* Pointer authentication would sign return addresses with random keys. The call fails on processors without it. */
  INJECT(SYS_prctl, PR_PAC_SET_ENABLED_KEYS, PR_PAC_APIAKEY | PR_PAC_APIBKEY | PR_PAC_APDAKEY | PR_PAC_APDBKEY, 0);
  move_kernel_vdso();
  /* A static program's code is already fully loaded. */
  arch_prepare_libraries();
}

void arch_prepare_libraries(void) {
  FILE *mappings = open_mappings();
  for (struct mapping each; read_mapping(mappings, &each);)
    if (each.permissions[2] == 'x' && each.name[0] == '/') disarm_counter(&each);
  fclose(mappings);
}

#endif
