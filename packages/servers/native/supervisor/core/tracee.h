/* Uses ptrace to access the current thread's memory and registers, and to make system calls on its behalf. */
#pragma once

#include <sys/ptrace.h>

#include "tasks/threads.h"

#define CALL_INSTRUCTION_BYTES (sizeof ARCH_CALL_INSTRUCTION - 1)

/* A stop reason is either a signal number or one of these. */
enum stop {
  STOP_ENDED = -1,
  STOP_SYSCALL = SIGTRAP | 0x80,
  STOP_SECCOMP = SIGTRAP | PTRACE_EVENT_SECCOMP << 8,
  STOP_INTERRUPT = SIGTRAP | PTRACE_EVENT_STOP << 8,
};

/* These return 0 or -EFAULT. */
long read_memory(address_t address, void *bytes, size_t length);
long write_memory(address_t address, const void *bytes, size_t length);
long write_memory_of(const struct thread *thread, address_t address, const void *bytes, size_t length);
long write_zeros(address_t address, size_t length);

#define READ(address, variable) read_memory(address, &(variable), sizeof(variable))
#define WRITE(address, variable) write_memory(address, &(variable), sizeof(variable))
#define WRITE_OPTIONAL(address, variable) ((address) == 0 ? 0 : WRITE(address, variable))

/* Reads a path from the server's memory. Returns 0 or a negative errno. */
long read_path(address_t address, char path[PATH_MAX]);

/* Overwrites at most one word of read-only memory. Returns the word that was there. */
long patch_code(address_t address, const void *bytes, size_t length);

/* Copies bytes to shared scratch memory and returns their address in the server. Valid until the next call. */
address_t lend(const void *bytes, size_t length);

registers_t read_registers(void);
void write_registers(registers_t registers);
signals_t blocked_signals(const struct thread *thread);

/* Returns the number of the system call that the thread is entering, and stores its arguments. */
long read_call(long args[6]);

/* Resumes the thread with a ptrace request, and returns the reason for its next stop. */
int resume(int request, int signal);

/* Waits for the first stop of a new thread. */
void await_start(pid_t tid);

/* Waits until an exiting or killed process is gone. */
void await_end(struct process *process);

/* Fails if a stopped thread has been killed. */
void check_threads(void);

/* Sets up a real system call, leaving the thread stopped at its entry. */
void begin_real_call(long number, const long args[6]);

/* Completes the call set up by `begin_real_call` and returns its result. The call must not block. */
long end_real_call(void);

long inject(long number, const long args[6]);
#define INJECT(number, ...) inject(number, (long[6]){__VA_ARGS__})

/* Runs the thread's original call. Unlike PASS, this returns the result, at the cost of an extra stop. */
long run_call(void);

/* Sets the return value of the thread's call. `result` may be RESTART. */
void set_result(long result);
