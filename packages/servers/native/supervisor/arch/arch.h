/* Everything that depends on the processor. Each architecture has a header with constants, and a unit with these. */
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

/* Returns the number of the call at whose entry a thread has stopped, and stores its arguments. */
long arch_read_call(const registers_t *registers, long args[6]);

/* Loads the registers that the call instruction reads. */
void arch_load_call(registers_t *registers, long number, const long args[6]);

/* Changes the call that the kernel takes a stopped thread to be in. -1 is none. The caller stores the registers. */
void arch_replace_call(pid_t tid, registers_t *registers, long number);

/* Makes the call at whose entry a thread has stopped return `result`. This is faster than writing all registers. */
void arch_skip_call(pid_t tid, long result);

/* Runs once in the supervisor. Servers inherit its settings and its environment. */
void arch_prepare_supervisor(void);

/* Runs before the first instruction of a program of the current thread. */
void arch_prepare_program(void);

/* Runs when the dynamic linker has loaded the libraries of that program. */
void arch_prepare_libraries(void);

/* Carries out a trapped instruction of the current thread. Returns false if the signal has another cause. */
bool arch_emulate_instruction(int signal, registers_t *registers);
