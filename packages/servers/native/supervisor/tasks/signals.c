#include "tasks/signals.h"

#include <sys/signalfd.h>

#include "core/call-table.h"
#include "core/machine.h"
#include "core/tracee.h"
#include "files/paths.h"
#include "tasks/futexes.h"
#include "time/clock.h"

#define BIT(signal) (1UL << ((signal) - 1))
#define STOP_SIGNALS (BIT(SIGSTOP) | BIT(SIGTSTP) | BIT(SIGTTIN) | BIT(SIGTTOU))
#define IGNORED_BY_DEFAULT (BIT(SIGCHLD) | BIT(SIGURG) | BIT(SIGWINCH) | BIT(SIGCONT))

/* The kernel's `struct sigaction`. */
struct action {
  void (*handler)(int);
  unsigned long flags;
  address_t restorer;
  signals_t mask;
};

/* ---- Sending ---- */

static signals_t accepted_signals(const struct thread *thread) {
  return ~(thread->call.has_mask ? thread->call.mask : blocked_signals(thread));
}

void note_signal(struct process *process, int signal, int sender) {
  process->sent_signals |= BIT(signal);
  process->senders[signal] = sender;
  FOR_LIVE_THREADS(thread) {
    if (thread->process != process || !(accepted_signals(thread) & BIT(signal))) continue;
    thread->is_parked = false;
    return;
  }
}

static void note_thread_signal(struct thread *thread, int signal) {
  thread->sent_signals |= BIT(signal);
  thread->is_parked = false;
}

static long check_signal(int signal) {
  if (signal < 0 || signal >= NSIG) return -EINVAL;
  return signal != 0 && BIT(signal) & STOP_SIGNALS ? refuse(ENOSYS, "kill with the signal %d", signal) : 0;
}

long signal_process(struct process *process, int signal, int sender) {
  TRY(check_signal(signal));
  if (signal == 0 || process->has_ended) return 0;
  if (signal == SIGKILL) abandon_all_mutexes(process);
  kill(process->pid, signal);
  process->is_killed = signal == SIGKILL;
  if (process->is_killed) await_end(process);
  else note_signal(process, signal, sender);
  return 0;
}

long signal_thread(struct thread *thread, int signal) {
  TRY(check_signal(signal));
  if (signal == 0 || signal == SIGKILL) return signal_process(thread->process, signal, 0);
  syscall(SYS_tgkill, thread->process->pid, thread->tid, signal);
  thread->process->senders[signal] = current->process->id;
  note_thread_signal(thread, signal);
  return 0;
}

void queue_signal(struct process *process, int thread_id, const siginfo_t *info) {
  int signal = info->si_signo;
  if (signal == 0 || check_signal(signal) < 0) return;
  struct thread *thread = find_thread(thread_id);
  if (thread_id == 0) {
    syscall(SYS_rt_sigqueueinfo, process->pid, signal, info);
    note_signal(process, signal, 0);
  } else if (thread != NULL) {
    syscall(SYS_rt_tgsigqueueinfo, process->pid, thread->tid, signal, info);
    note_thread_signal(thread, signal);
  }
}

static bool is_target(const struct process *process, int id) {
  if (id > 0) return process->id == id;
  if (id == -1) return process != current->process;
  return process->group_id == (id == 0 ? current->process->group_id : -id);
}

long on_kill(int id, int signal) {
  long result = -ESRCH;
  FOR_EACH(process, processes)
    if (is_target(process, id) && find_process(process->id) != NULL)
      result = signal_process(process, signal, current->process->id);
  return result;
}

long on_tkill(int id, int signal) {
  struct thread *thread = find_thread(id);
  return thread == NULL ? -ESRCH : signal_thread(thread, signal);
}

long on_tgkill(int process_id, int id, int signal) {
  struct thread *thread = find_thread(id);
  return thread == NULL || thread->process->id != process_id ? -ESRCH : signal_thread(thread, signal);
}

/* ---- Delivering ---- */

static signals_t read_queue(const struct thread *thread, uint32_t flags) {
  siginfo_t infos[16];
  struct {
    uint64_t offset;
    uint32_t flags, count;
  } range = {0, flags, COUNT_OF(infos)};
  for (signals_t signals = 0;; range.offset += range.count) {
    long count = ptrace(PTRACE_PEEKSIGINFO, thread->tid, &range, infos);
    for (int i = 0; i < count; i += 1) signals |= BIT(infos[i].si_signo);
    if (count < range.count) return signals;
  }
}

/* Returns which of the wanted signals are pending. Only queries the kernel if one of them was sent. */
static signals_t pending_signals(struct thread *thread, signals_t wanted) {
  struct process *process = thread->process;
  if (thread->sent_signals & wanted) thread->sent_signals = read_queue(thread, 0);
  if (process->sent_signals & wanted) process->sent_signals = read_queue(thread, PTRACE_PEEKSIGINFO_SHARED);
  return (thread->sent_signals | process->sent_signals) & wanted;
}

static void hide_sender(siginfo_t *info) {
  if (info->si_code != SI_USER && info->si_code != SI_TKILL && info->si_signo != SIGCHLD) return;
  info->si_pid = current->process->senders[info->si_signo];
  info->si_uid = USER_ID;
  info->si_utime = info->si_stime = 0;
}

/* Reads /proc instead of using `action_of`, because injecting a call would lose the signal being delivered. */
static bool is_fatal(int signal) {
  if (BIT(signal) & IGNORED_BY_DEFAULT) return false;
  FILE *status = fopen(real_process_path("status"), "re");
  require(status != NULL, "read the server's status");
  signals_t ignored = 0, caught = 0;
  for (char line[256]; fgets(line, sizeof line, status) != NULL;) {
    sscanf(line, "SigIgn: %lx", &ignored);
    sscanf(line, "SigCgt: %lx", &caught);
  }
  fclose(status);
  return !(BIT(signal) & (ignored | caught));
}

int prepare_delivery(int signal) {
  siginfo_t info;
  if (BIT(signal) & STOP_SIGNALS || ptrace(PTRACE_GETSIGINFO, current->tid, 0, &info) < 0) return 0;
  /* This is a late trap from the watchdog's single-stepping. */
  if (signal == SIGTRAP && info.si_code == TRAP_TRACE) return 0;
  hide_sender(&info);
  ptrace(PTRACE_SETSIGINFO, current->tid, 0, &info);
  if (is_fatal(signal)) abandon_all_mutexes(current->process);
  return signal;
}

static struct action action_of(int signal) {
  struct action action = {0};
  INJECT(SYS_rt_sigaction, signal, 0, lend(&action, sizeof action), sizeof(signals_t));
  memcpy(&action, shared->scratch, sizeof action);
  return action;
}

static long interrupt_with(struct action action) {
  struct call *call = &current->call;
  /* This returns immediately. The kernel then runs the handler with the call's mask and restores the old mask. */
  if (call->has_mask) INJECT(SYS_rt_sigsuspend, lend(&call->mask, sizeof call->mask), sizeof call->mask);
  if (call->progress > 0) return call->progress;
  bool can_restart = call->interruption == FOLLOWS_SA_RESTART && call->deadline_nanos == NEVER;
  return can_restart && action.flags & SA_RESTART ? RESTART : -EINTR;
}

long interrupt_call(void) {
  if (current->call.interruption == UNINTERRUPTIBLE) return PARK;
  signals_t signals = pending_signals(current, ~0UL);
  if (signals != 0) signals &= accepted_signals(current);
  for (; signals != 0; signals &= signals - 1) {
    int signal = ffsl(signals);
    /* The kernel queues even ignored signals for a traced thread. */
    struct action action = action_of(signal);
    bool is_ignored = action.handler == SIG_IGN || (action.handler == SIG_DFL && BIT(signal) & IGNORED_BY_DEFAULT);
    if (!is_ignored) return interrupt_with(action);
  }
  return PARK;
}

/* ---- Waiting for signals ---- */

long read_call_mask(address_t mask) {
  current->call.has_mask = mask != 0;
  return mask == 0 ? 0 : READ(mask, current->call.mask);
}

long on_rt_sigsuspend(address_t mask) {
  TRY(read_call_mask(mask));
  return park(NULL, FAILS_WITH_EINTR);
}

/* Dequeues a pending signal in the set. Returns false if there is none. */
static bool take_signal(signals_t set, siginfo_t *info) {
  if (pending_signals(current, set) == 0) return false;
  struct wait {
    siginfo_t info;
    signals_t set;
    struct timespec timeout;
  } wait = {.set = set};
  address_t at = lend(&wait, sizeof wait);
  INJECT(SYS_rt_sigtimedwait, at + offsetof(struct wait, set), at, at + offsetof(struct wait, timeout), sizeof set);
  memcpy(info, shared->scratch, sizeof *info);
  hide_sender(info);
  return true;
}

static bool has_awaited_signal(struct thread *thread) {
  return pending_signals(thread, thread->call.awaited_signals) != 0;
}

long on_rt_sigtimedwait(address_t set, address_t info, address_t timeout) {
  TRY(READ(set, current->call.awaited_signals));
  TRY(read_deadline(timeout, RELATIVE));
  siginfo_t taken;
  if (!take_signal(current->call.awaited_signals, &taken))
    return has_timed_out() ? -EAGAIN : park(has_awaited_signal, FAILS_WITH_EINTR);
  TRY(WRITE_OPTIONAL(info, taken));
  return taken.si_signo;
}

struct signal_file {
  struct file file;
  signals_t set;
};

static long read_signals(struct file *file, void *bytes, size_t length, int flags) {
  struct signalfd_siginfo *records = bytes;
  if (length < sizeof *records) return -EINVAL;
  size_t count = 0;
  for (siginfo_t info; count < length / sizeof *records && take_signal(((struct signal_file *)file)->set, &info);)
    records[count++] = (struct signalfd_siginfo){
      .ssi_signo = info.si_signo,
      .ssi_code = info.si_code,
      .ssi_pid = info.si_pid,
      .ssi_uid = info.si_uid,
      .ssi_status = info.si_status,
      .ssi_int = info.si_int,
      .ssi_ptr = (address_t)info.si_ptr,
    };
  /* Make the next signal count as a new edge for epoll. */
  file->input_edges += 1;
  return count == 0 ? -EAGAIN : (long)(count * sizeof *records);
}

static int events_of_signals(struct file *file, struct thread *thread) {
  return pending_signals(thread, ((struct signal_file *)file)->set) != 0 ? POLLIN : 0;
}

static const struct file_type SIGNAL_FILE = {.read = read_signals, .events = events_of_signals};

long on_signalfd4(int fd, address_t set, size_t set_length, int flags) {
  signals_t signals;
  TRY(READ(set, signals));
  if (fd == -1) fd = add_descriptor(create_file(&SIGNAL_FILE, sizeof(struct signal_file), O_RDWR | flags), flags);
  struct signal_file *file = file_of_type(fd, &SIGNAL_FILE);
  if (file == NULL) return wrong_file(fd, EINVAL);
  file->set = signals;
  return fd;
}
