/* The architecture-specific interface. Each architecture provides a header with constants, plus these functions. */
#pragma once

#include <stdbool.h>
#include <sys/types.h>
#include <sys/user.h>

#if defined(__x86_64__)
#include "arch/x86-64.h"
#elif defined(__aarch64__)
#include "arch/arm64.h"
#else
#error "the supervisor does not support this processor"
#endif

typedef struct user_regs_struct registers_t;

/* Returns the number of the system call that a stopped thread is entering, and stores its arguments. */
long arch_read_call(const registers_t *registers, long args[6]);

/* Puts a system call's number and arguments into the registers. */
void arch_load_call(registers_t *registers, long number, const long args[6]);

/* Changes which call the kernel thinks a stopped thread is in (-1 for none). The caller writes the registers. */
void arch_replace_call(pid_t tid, registers_t *registers, long number);

/* Skips the call that a stopped thread is entering and returns `result`. Faster than writing all registers. */
void arch_skip_call(pid_t tid, long result);

/* Runs once in the supervisor. Servers inherit its settings and its environment. */
void arch_prepare_supervisor(void);

/* Runs after the current thread calls exec, before the new program's first instruction. */
void arch_prepare_program(void);

/* Runs once the dynamic linker has loaded the program's libraries. */
void arch_prepare_libraries(void);

/* Emulates an instruction that trapped in the current thread. Returns false if the signal had another cause. */
bool arch_emulate_instruction(int signal, registers_t *registers);
