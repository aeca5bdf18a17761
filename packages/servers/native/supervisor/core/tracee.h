/* Controls the current thread with ptrace: its memory, its registers, and real calls in its name. */
#pragma once

#include <sys/ptrace.h>

#include "tasks/threads.h"

#define CALL_INSTRUCTION_BYTES (sizeof ARCH_CALL_INSTRUCTION - 1)

/* The reason of a stop is a signal, or one of these. */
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

/* Returns 0 or an error. */
long read_path(address_t address, char path[PATH_MAX]);

/* Overwrites at most one word of read-only memory. Returns the word that was there. */
long patch_code(address_t address, const void *bytes, size_t length);

/* Returns the address at which the server sees a copy of these bytes, until the next use. */
address_t lend(const void *bytes, size_t length);

registers_t read_registers(void);
void write_registers(registers_t registers);
signals_t blocked_signals(const struct thread *thread);

/* Returns the number of the call at whose entry the thread has stopped, and stores its arguments. */
long read_call(long args[6]);

/* Resumes the thread with a request of ptrace, and returns the reason of its next stop. */
int resume(int request, int signal);

/* Waits for the first stop of a new thread. */
void await_start(pid_t tid);

/* Waits for the end of a process that is exiting or killed. */
void await_end(struct process *process);

/* Fails if a stopped thread has been killed. */
void check_threads(void);

/* Brings the thread to the entry of a real call. */
void begin_real_call(long number, const long args[6]);

/* Runs that call to its end, and returns its result. It must not block. */
long end_real_call(void);

long inject(long number, const long args[6]);
#define INJECT(number, ...) inject(number, (long[6]){__VA_ARGS__})

/* Makes the thread's own call. Unlike PASS, this gives the result, and costs a stop. */
long run_call(void);

/* Sets the registers with which the thread returns from its call. `result` may be RESTART. */
void set_result(long result);
