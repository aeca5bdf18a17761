#include "tasks/processes.h"

#include <sched.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include "core/call-table.h"
#include "core/machine.h"
#include "core/tracee.h"
#include "tasks/futexes.h"

#define THREAD_FLAGS (CLONE_THREAD | CLONE_FILES | CLONE_FS | CLONE_SIGHAND)
#define OPTIONAL_FLAGS                                                                                \
  (CLONE_VM | CLONE_VFORK | CLONE_SYSVSEM | CLONE_SETTLS | CLONE_PARENT_SETTID | CLONE_CHILD_SETTID | \
   CLONE_CHILD_CLEARTID | CLONE_DETACHED)

/* Older headers lack this. */
#ifndef PR_SET_VMA
#define PR_SET_VMA 0x53564d41
#endif

/* The kernel's result for a clone that a signal has interrupted. */
enum { ERESTARTNOINTR = 513 };

/* ---- Starting ---- */

/* Runs the clone and returns the child's real id. The parent stays stopped inside the call. */
static long start_real_child(void) {
  begin_real_call(current->call.number, current->call.args);
  if (resume(PTRACE_SYSCALL, 0) == STOP_SYSCALL) {
    errno = -ARCH_RESULT(read_registers());
    require(errno != EAGAIN && errno != ENOMEM, "start another thread or process on this machine");
    return errno == ERESTARTNOINTR ? RESTART : -errno;
  }
  unsigned long tid;
  require(ptrace(PTRACE_GETEVENTMSG, current->tid, 0, &tid) == 0, "follow a new thread");
  return tid;
}

static long start_child(unsigned long flags, address_t parent_tid, address_t child_tid) {
  long tid = start_real_child();
  TRY(tid);
  struct thread *child = flags & CLONE_THREAD ? add_thread(tid, current->process) : add_process(tid, current->process);
  await_start(tid);
  if (flags & CLONE_PARENT_SETTID) WRITE(parent_tid, child->id);
  if (flags & CLONE_CHILD_SETTID) write_memory_of(child, child_tid, &child->id, sizeof child->id);
  if (flags & CLONE_CHILD_CLEARTID) child->cleared_at_exit = child_tid;
  if (flags & CLONE_VFORK) child->process->borrows_memory = true;
  current->call.child_id = child->id;
  return 0;
}

static bool has_own_memory(struct thread *parent) {
  struct process *child = find_process(parent->call.child_id);
  return child == NULL || !child->borrows_memory;
}

long on_clone(unsigned long flags, address_t stack, address_t parent_tid) {
  unsigned long kind = flags & ~OPTIONAL_FLAGS;
  if (kind != THREAD_FLAGS && kind != SIGCHLD) return refuse(ENOSYS, "clone with the flags %#lx", flags);
  if (!current->call.is_retry) TRY(start_child(flags, parent_tid, current->call.args[ARCH_CLONE_CHILD_TID]));
  if (!has_own_memory(current)) return park(has_own_memory, UNINTERRUPTIBLE);
  end_real_call();
  return current->call.child_id;
}

/* libc calls this once, after the dynamic linker has loaded the libraries. */
long on_set_tid_address(address_t address) {
  arch_prepare_libraries();
  current->cleared_at_exit = address;
  return current->id;
}

/* ---- Ending ---- */

static void make_last_call(long number, int code) {
  begin_real_call(number, (long[6]){code});
  while (resume(PTRACE_CONT, 0) != STOP_ENDED) {}
}

long on_exit_group(int code) {
  abandon_all_mutexes(current->process);
  make_last_call(SYS_exit_group, code);
  await_end(current->process);
  return 0;
}

long on_exit_thread(int code) {
  bool is_last = true;
  FOR_LIVE_THREADS(thread) is_last &= thread == current || thread->process != current->process;
  if (is_last) return on_exit_group(code);
  abandon_mutexes(current);
  current->has_left = current->tid == current->process->pid;
  if (current->has_left) write_zeros(current->cleared_at_exit, sizeof(int));
  else make_last_call(SYS_exit, code);
  wake_joiners();
  return 0;
}

static bool is_awaited(const struct process *child, const struct thread *parent) {
  int id = parent->call.child_id;
  if (child->parent != parent->process) return false;
  return id == -1 || id == child->id || child->group_id == (id == 0 ? parent->process->group_id : -id);
}

/* Returns a child that the thread is waiting for, preferring one that has exited. */
static struct process *find_awaited_child(const struct thread *parent) {
  struct process *found = NULL;
  FOR_EACH(child, processes)
    if (is_awaited(child, parent) && (found == NULL || !found->has_ended)) found = child;
  return found;
}

static bool is_wait_over(struct thread *parent) {
  struct process *child = find_awaited_child(parent);
  return child == NULL || child->has_ended;
}

/* Waits for a child. `id` and the return value have the same meaning as for wait4. */
static long await_child(int id, int options, int *status) {
  current->call.child_id = id;
  for (struct process *child; (child = find_awaited_child(current)) != NULL;) {
    if (!child->has_ended) return options & WNOHANG ? 0 : park(is_wait_over, FOLLOWS_SA_RESTART);
    *status = child->status;
    if (options & WNOWAIT) return child->id;
    child->parent = NULL;
    /* If the parent ignores SIGCHLD, the kernel has already reaped the child. */
    if (INJECT(SYS_wait4, child->pid, 0, WNOHANG) > 0) return child->id;
  }
  return -ECHILD;
}

long on_wait4(int id, address_t status, int options, address_t usage) {
  int child_status;
  long child_id = await_child(id, options, &child_status);
  if (child_id <= 0) return child_id;
  TRY(WRITE_OPTIONAL(status, child_status));
  TRY(WRITE_OPTIONAL(usage, (struct rusage){0}));
  return child_id;
}

long on_waitid(int type, int id, address_t info, int options, address_t usage) {
  if (type != P_ALL && type != P_PID && type != P_PGID) return -EINVAL;
  int status;
  long child_id = await_child(type == P_ALL ? -1 : type == P_PID ? id : -id, options, &status);
  TRY(child_id);
  siginfo_t result;
  memset(&result, 0, sizeof result);
  if (child_id > 0) {
    result.si_signo = SIGCHLD;
    result.si_code = WIFEXITED(status) ? CLD_EXITED : CLD_KILLED;
    result.si_status = WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status);
    result.si_pid = child_id;
    result.si_uid = USER_ID;
  }
  TRY(WRITE_OPTIONAL(usage, (struct rusage){0}));
  return WRITE_OPTIONAL(info, result);
}

/* ---- Ids and attributes ---- */

long on_getpid(void) { return current->process->id; }

long on_gettid(void) { return current->id; }

long on_getppid(void) { return current->process->parent == NULL ? 1 : current->process->parent->id; }

static struct process *process_or_own(int id) { return id == 0 ? current->process : find_process(id); }

long on_getpgid(int id) { return process_or_own(id) == NULL ? -ESRCH : process_or_own(id)->group_id; }

long on_getsid(int id) { return process_or_own(id) == NULL ? -ESRCH : process_or_own(id)->session_id; }

long on_setpgid(int id, int group_id) {
  struct process *process = process_or_own(id);
  if (process == NULL) return -ESRCH;
  process->group_id = group_id == 0 ? process->id : group_id;
  return 0;
}

long on_setsid(void) {
  struct process *process = current->process;
  process->group_id = process->session_id = process->id;
  return process->id;
}

/* The main process's children don't need a signal, because they are all killed when it exits. */
static long set_parent_death_signal(void) {
  struct process *parent = current->process->parent;
  return parent == NULL || parent == processes ? 0 : refuse(EINVAL, "prctl with PR_SET_PDEATHSIG in a grandchild");
}

long on_prctl(int option) {
  switch (option) {
    case PR_SET_NAME:
    case PR_GET_NAME:
    case PR_GET_DUMPABLE:
    case PR_GET_THP_DISABLE:
    case PR_SET_NO_NEW_PRIVS:
    case PR_GET_NO_NEW_PRIVS: return PASS;
    case PR_SET_PDEATHSIG: return set_parent_death_signal();
    /* Ignore these. PR_SET_DUMPABLE would lock the supervisor out, and the others only affect performance. */
    case PR_SET_DUMPABLE:
    case PR_SET_THP_DISABLE:
    case PR_SET_TIMERSLACK: return 0;
    /* Fail as a kernel without capabilities or named mappings would. */
    case PR_CAPBSET_READ:
    case PR_CAP_AMBIENT:
    case PR_GET_SECUREBITS:
    case PR_SET_VMA: return -EINVAL;
    default: return refuse(EINVAL, "prctl with the option %d", option);
  }
}
