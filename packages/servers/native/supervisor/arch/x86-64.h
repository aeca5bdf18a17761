/* x86-64 constants. See arch.h. */
#pragma once

#define ARCH_NAME "x86_64"
#define ARCH_AUDIT AUDIT_ARCH_X86_64
#define ARCH_CALL_INSTRUCTION "\x0f\x05"
#define ARCH_VDSO_NAME(name) __vdso_##name
/* The position of clone's `child_tid` argument. */
#define ARCH_CLONE_CHILD_TID 3
/* The bits of AT_HWCAP2 that a server must not see. */
#define ARCH_HIDDEN_FEATURES 0UL

#define ARCH_PC(registers) ((registers).rip)
#define ARCH_SP(registers) ((registers).rsp)
#define ARCH_RESULT(registers) ((registers).rax)

/* The supervisor places all memory in this range. The kernel's random addresses are above it. */
#define ARCH_FIRST_ADDRESS 0x200000000000UL
#define ARCH_LAST_ADDRESS 0x550000000000UL

/* Makes a system call with no arguments, bypassing libc. */
static inline void arch_call(long number) {
  __asm__ volatile("syscall" : "+a"(number) : : "rcx", "r11", "memory");
}
