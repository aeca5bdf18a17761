/* arm64 constants. See arch.h. */
#pragma once

#define ARCH_NAME "aarch64"
#define ARCH_AUDIT AUDIT_ARCH_AARCH64
#define ARCH_CALL_INSTRUCTION "\x01\x00\x00\xd4"
#define ARCH_VDSO_NAME(name) __kernel_##name
/* The position of clone's `child_tid` argument. */
#define ARCH_CLONE_CHILD_TID 4
/* The bits of AT_HWCAP2 that a server must not see: HWCAP2_RNG. */
#define ARCH_HIDDEN_FEATURES (1UL << 16)

#define ARCH_PC(registers) ((registers).pc)
#define ARCH_SP(registers) ((registers).sp)
#define ARCH_RESULT(registers) ((registers).regs[0])

/* The supervisor places all memory in this range. With 48-bit addresses, the kernel's random ones are above it. */
#define ARCH_FIRST_ADDRESS 0x200000000000UL
#define ARCH_LAST_ADDRESS 0xaa0000000000UL

/* Makes a system call with no arguments, bypassing libc. */
static inline void arch_call(long number) {
  register long x8 __asm__("x8") = number;
  __asm__ volatile("svc 0" : : "r"(x8) : "x0", "memory");
}
