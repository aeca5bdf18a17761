#include "core/tracee.h"

#include <elf.h>
#include <sys/uio.h>
#include <sys/wait.h>

#include "core/call-table.h"
#include "tasks/watchdog.h"
#include "time/clock.h"

/* Older headers lack this. */
#ifndef PTRACE_GET_SYSCALL_INFO
#define PTRACE_GET_SYSCALL_INFO 0x420e
#endif

enum { SHORT_PATH_BYTES = 256 };

/* The start of the kernel's `struct ptrace_syscall_info`. */
struct call_info {
  char header[24];
  long number;
  long args[6];
};

/* A new thread's first stop may arrive before its parent reports the thread's id. */
static pid_t started_tid;

/* ---- Memory and registers ---- */

static ssize_t read_some(address_t address, void *bytes, size_t length) {
  struct iovec local = {bytes, length}, remote = {(void *)address, length};
  return process_vm_readv(current->tid, &local, 1, &remote, 1, 0);
}

long read_memory(address_t address, void *bytes, size_t length) {
  return length == 0 || read_some(address, bytes, length) == (ssize_t)length ? 0 : -EFAULT;
}

long write_memory_of(const struct thread *thread, address_t address, const void *bytes, size_t length) {
  struct iovec local = {(void *)bytes, length}, remote = {(void *)address, length};
  return length == 0 || process_vm_writev(thread->tid, &local, 1, &remote, 1, 0) == (ssize_t)length ? 0 : -EFAULT;
}

long write_memory(address_t address, const void *bytes, size_t length) {
  return write_memory_of(current, address, bytes, length);
}

long write_zeros(address_t address, size_t length) {
  static const char ZEROS[256];
  for (size_t done = 0; done < length; done += sizeof ZEROS)
    TRY(write_memory(address + done, ZEROS, MIN(sizeof ZEROS, length - done)));
  return 0;
}

long read_path(address_t address, char path[PATH_MAX]) {
  for (ssize_t done = 0, count; done < PATH_MAX; done += count) {
    count = read_some(address + done, path + done, MIN(SHORT_PATH_BYTES, PATH_MAX - done));
    if (count <= 0) return -EFAULT;
    if (memchr(path + done, 0, count) != NULL) return 0;
  }
  return -ENAMETOOLONG;
}

long patch_code(address_t address, const void *bytes, size_t length) {
  long old_word = ptrace(PTRACE_PEEKTEXT, current->tid, address, 0);
  long word = old_word;
  memcpy(&word, bytes, length);
  require(ptrace(PTRACE_POKETEXT, current->tid, address, word) == 0, "change the server's code");
  return old_word;
}

address_t lend(const void *bytes, size_t length) {
  memcpy(shared->scratch, bytes, length);
  return SHARED_ADDRESS + offsetof(struct shared, scratch);
}

registers_t read_registers(void) {
  registers_t registers = {0};
  ptrace(PTRACE_GETREGSET, current->tid, NT_PRSTATUS, &(struct iovec){&registers, sizeof registers});
  return registers;
}

void write_registers(registers_t registers) {
  ptrace(PTRACE_SETREGSET, current->tid, NT_PRSTATUS, &(struct iovec){&registers, sizeof registers});
}

long read_call(long args[6]) {
  struct call_info info = {0};
  if (ptrace(PTRACE_GET_SYSCALL_INFO, current->tid, sizeof info, &info) < (long)sizeof info) {
    /* Fall back to reading the registers on Linux before 5.3. */
    registers_t registers = read_registers();
    return arch_read_call(&registers, args);
  }
  memcpy(args, info.args, sizeof info.args);
  return info.number;
}

signals_t blocked_signals(const struct thread *thread) {
  signals_t mask = 0;
  ptrace(PTRACE_GETSIGMASK, thread->tid, sizeof mask, &mask);
  return mask;
}

static void block_signals(signals_t mask) { ptrace(PTRACE_SETSIGMASK, current->tid, sizeof mask, &mask); }

/* ---- Stops ---- */

/* Waits for one event. Returns the thread that stopped, or 0 after an exit or a watchdog tick. */
static pid_t await_event(int *stop) {
  int status;
  pid_t tid = waitpid(-1, &status, __WALL);
  require(tid > 0 || errno == EINTR, "wait for the server");
  if (tid < 0) return 0;
  *stop = status >> 8;
  if (WIFSTOPPED(status)) return tid;
  note_end(tid, status);
  return 0;
}

int resume(int request, int signal) {
  current->is_at_entry = false;
  ptrace(request, current->tid, 0, (long)signal);
  while (!current->has_ended) {
    watch_running_thread();
    int stop;
    pid_t tid = await_event(&stop);
    if (tid == current->tid) return stop;
    if (tid != 0) started_tid = tid;
  }
  return STOP_ENDED;
}

void await_start(pid_t tid) {
  for (int stop; started_tid != tid;) started_tid = await_event(&stop);
  started_tid = 0;
}

void await_end(struct process *process) {
  for (int stop; !process->has_ended;) await_event(&stop);
}

void check_threads(void) {
  int status;
  for (pid_t tid; (tid = waitpid(-1, &status, __WALL | WNOHANG)) > 0;) note_end(tid, status);
}

/* ---- Real calls ---- */

/* Makes the thread run its call instruction again. */
static void rewind_to_call(long number, const long args[6]) {
  registers_t registers = current->registers;
  ARCH_PC(registers) -= CALL_INSTRUCTION_BYTES;
  arch_load_call(&registers, number, args);
  arch_replace_call(current->tid, &registers, -1);
  write_registers(registers);
}

static void resume_until(int request, int wanted_stop) {
  while (resume(request, 0) != wanted_stop) require(!current->has_ended, "make a call in the server");
}

/* Re-enters a system call, with signals blocked so that no handler runs first. */
static void enter_call_again(long number, const long args[6]) {
  bool may_have_signals = (current->sent_signals | current->process->sent_signals) != 0;
  signals_t mask = may_have_signals ? blocked_signals(current) : 0;
  if (may_have_signals) block_signals(~0UL);
  rewind_to_call(number, args);
  if (always_stops(number)) resume_until(PTRACE_CONT, STOP_SECCOMP);
  else resume_until(PTRACE_SYSCALL, STOP_SYSCALL);
  if (may_have_signals) block_signals(mask);
}

void begin_real_call(long number, const long args[6]) {
  if (!current->is_at_entry) return enter_call_again(number, args);
  current->registers = read_registers();
  if (number == current->call.number && args == current->call.args) return;
  registers_t registers = current->registers;
  arch_load_call(&registers, number, args);
  arch_replace_call(current->tid, &registers, number);
  write_registers(registers);
}

long end_real_call(void) {
  resume_until(PTRACE_SYSCALL, STOP_SYSCALL);
  return ARCH_RESULT(read_registers());
}

long inject(long number, const long args[6]) {
  begin_real_call(number, args);
  return end_real_call();
}

long run_call(void) { return inject(current->call.number, current->call.args); }

void set_result(long result) {
  if (current->is_at_entry && result != RESTART) return arch_skip_call(current->tid, result);
  if (current->is_at_entry) current->registers = read_registers();
  if (result == RESTART) return rewind_to_call(current->call.number, current->call.args);
  registers_t registers = current->registers;
  ARCH_RESULT(registers) = result;
  arch_replace_call(current->tid, &registers, -1);
  write_registers(registers);
}
