/* Handles x86-64 registers and the instructions that would expose the real machine. See arch.h. */
#ifdef __x86_64__

#include <asm/prctl.h>
#include <cpuid.h>
#include <sys/prctl.h>

#include "core/random.h"
#include "core/tracee.h"
#include "tasks/memory.h"
#include "time/clock.h"

enum { CYCLES_PER_NANO = 2, MAX_CACHED_LEAVES = 256 };
enum { CARRY_FLAG = 1, ARITHMETIC_FLAGS = 0x8d5 };

/* A CPUID query and its result. */
struct leaf {
  uint32_t number, index;
  uint32_t eax, ebx, ecx, edx;
};

static bool traps_cpuid;

long arch_read_call(const registers_t *registers, long args[6]) {
  long values[] = {registers->rdi, registers->rsi, registers->rdx, registers->r10, registers->r8, registers->r9};
  memcpy(args, values, sizeof values);
  return (int)registers->orig_rax;
}

void arch_load_call(registers_t *registers, long number, const long args[6]) {
  registers->rax = number;
  registers->rdi = args[0];
  registers->rsi = args[1];
  registers->rdx = args[2];
  registers->r10 = args[3];
  registers->r8 = args[4];
  registers->r9 = args[5];
}

void arch_replace_call(pid_t tid, registers_t *registers, long number) { registers->orig_rax = number; }

void arch_skip_call(pid_t tid, long result) {
  ptrace(PTRACE_POKEUSER, tid, offsetof(registers_t, orig_rax), -1L);
  ptrace(PTRACE_POKEUSER, tid, offsetof(registers_t, rax), result);
}

static bool allow_cpuid(bool is_allowed) { return syscall(SYS_arch_prctl, ARCH_SET_CPUID, (long)is_allowed) == 0; }

/*
 * The supervisor runs with the same traps as the server, because switching them at every stop is slow in a virtual
 * machine. As a result, it can't read the wall-clock time through libc.
 */
void arch_prepare_supervisor(void) {
  if (prctl(PR_SET_TSC, PR_TSC_SIGSEGV) < 0) fail_as_forbidden("trapping RDTSC");
  traps_cpuid = allow_cpuid(false);
  /* Hides RDRAND and RDSEED from OpenSSL, for processors that cannot trap CPUID. */
  setenv("OPENSSL_ia32cap", "~0x4000000000000000:~0x40000", true);
}

void arch_prepare_program(void) {
  if (traps_cpuid) INJECT(SYS_arch_prctl, ARCH_SET_CPUID, 0);
}

/* ---- CPUID and RDTSC ---- */

/* Hides hardware random numbers, transactional memory and the core id. */
static void hide_features(struct leaf *leaf) {
  if (leaf->number == 1) {
    leaf->ebx &= 0xffffff;
    leaf->ecx &= ~bit_RDRND;
  }
  if (leaf->number == 7 && leaf->index == 0) {
    leaf->ebx &= ~(bit_RDSEED | bit_RTM | bit_HLE);
    leaf->ecx &= ~bit_RDPID;
  }
  if (leaf->number == 0xb || leaf->number == 0x1f || leaf->number == 0x80000026) leaf->edx = 0;
  if (leaf->number == 0x8000001e) leaf->eax = leaf->ebx = leaf->ecx = 0;
}

static struct leaf read_leaf(uint32_t number, uint32_t index) {
  static struct leaf cache[MAX_CACHED_LEAVES];
  static int count;
  for (int i = 0; i < count; i += 1)
    if (cache[i].number == number && cache[i].index == index) return cache[i];
  struct leaf leaf = {number, index};
  allow_cpuid(true);
  __asm__ volatile("cpuid" : "=a"(leaf.eax), "=b"(leaf.ebx), "=c"(leaf.ecx), "=d"(leaf.edx) : "a"(number), "c"(index));
  allow_cpuid(false);
  hide_features(&leaf);
  if (count < MAX_CACHED_LEAVES) cache[count++] = leaf;
  return leaf;
}

static bool emulate_cpuid(const uint8_t *code, registers_t *registers) {
  if (memcmp(code, "\x0f\xa2", 2) != 0) return false;
  struct leaf leaf = read_leaf(registers->rax, registers->rcx);
  registers->rax = leaf.eax;
  registers->rbx = leaf.ebx;
  registers->rcx = leaf.ecx;
  registers->rdx = leaf.edx;
  registers->rip += 2;
  return true;
}

static bool emulate_rdtsc(const uint8_t *code, registers_t *registers) {
  bool is_rdtscp = memcmp(code, "\x0f\x01\xf9", 3) == 0;
  if (!is_rdtscp && memcmp(code, "\x0f\x31", 2) != 0) return false;
  uint64_t cycles = CYCLES_PER_NANO * read_clock(shared, CLOCK_MONOTONIC);
  registers->rax = (uint32_t)cycles;
  registers->rdx = cycles >> 32;
  if (is_rdtscp) registers->rcx = 0;
  registers->rip += is_rdtscp ? 3 : 2;
  return true;
}

/* ---- RDRAND and RDSEED, where CPUID cannot hide them ---- */

/* Replaces RDRAND and RDSEED with UD2. This only matches bytes, so it treats a trailing 0xff as a jump offset. */
static void disarm_random_instructions(const struct mapping *mapping) {
  size_t length = mapping->end - mapping->start;
  uint8_t *code = allocate(length);
  uint8_t *last = code + length - sizeof(long);
  read_memory(mapping->start, code, length);
  for (uint8_t *at = code; (at = memmem(at, last - at, "\x0f\xc7", 2)) != NULL; at += 1)
    if (at[2] >= 0xf0 && at[3] != 0xff) patch_code(mapping->start + (at - code), "\x0f\x0b", 2);
  free(code);
}

/* Patches libstdc++, whose `std::random_device` uses these instructions. */
void arch_prepare_libraries(void) {
  if (traps_cpuid) return;
  FILE *mappings = open_mappings();
  for (struct mapping each; read_mapping(mappings, &each);)
    if (each.permissions[2] == 'x' && strstr(each.name, "/libstdc++") != NULL) disarm_random_instructions(&each);
  fclose(mappings);
}

static bool emulate_random_instruction(const uint8_t *code, registers_t *registers) {
  uint8_t rex_prefix = code[0] >> 4 == 4 ? *code++ : 0;
  if (memcmp(code, "\x0f\x0b", 2) != 0 || code[2] < 0xf0) return false;
  __typeof__(registers->rax) *targets[] = {
    &registers->rax, &registers->rcx, &registers->rdx, &registers->rbx, &registers->rsp, &registers->rbp,
    &registers->rsi, &registers->rdi, &registers->r8,  &registers->r9,  &registers->r10, &registers->r11,
    &registers->r12, &registers->r13, &registers->r14, &registers->r15,
  };
  uint64_t value = 0;
  fill_random(&value, rex_prefix & 8 ? 8 : 4);
  *targets[(code[2] & 7) | (rex_prefix & 1) << 3] = value;
  registers->eflags = (registers->eflags & ~ARITHMETIC_FLAGS) | CARRY_FLAG;
  registers->rip += rex_prefix != 0 ? 4 : 3;
  return true;
}

bool arch_emulate_instruction(int signal, registers_t *registers) {
  uint8_t code[4] = {0};
  read_memory(registers->rip, code, sizeof code);
  if (signal == SIGILL) return !traps_cpuid && emulate_random_instruction(code, registers);
  return emulate_cpuid(code, registers) || emulate_rdtsc(code, registers);
}

#endif
