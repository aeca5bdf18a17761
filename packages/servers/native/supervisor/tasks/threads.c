#include "tasks/threads.h"

#include <sys/wait.h>

#include "files/descriptors.h"
#include "tasks/signals.h"
#include "time/timers.h"

enum { FIRST_ID = 100 };

struct thread *threads;
struct process *processes;
struct thread *current;

static int next_id = FIRST_ID;

struct thread *add_thread(pid_t tid, struct process *process) {
  struct thread *thread = allocate(sizeof *thread);
  thread->tid = tid;
  thread->id = next_id++;
  thread->process = process;
  thread->call.number = SYS_clone;
  APPEND(threads, thread);
  return thread;
}

struct thread *add_process(pid_t pid, struct process *parent) {
  struct process *process = allocate(sizeof *process);
  process->pid = pid;
  process->id = process->group_id = process->session_id = next_id;
  process->parent = parent;
  if (parent != NULL) {
    process->group_id = parent->group_id;
    process->session_id = parent->session_id;
    process->inherited = parent->inherited;
    inherit_descriptors(process, parent);
  }
  APPEND(processes, process);
  return add_thread(pid, process);
}

struct process *find_process(int id) {
  FOR_EACH(process, processes)
    if (process->id == id && (!process->has_ended || process->parent != NULL)) return process;
  return NULL;
}

struct thread *find_thread(int id) {
  FOR_LIVE_THREADS(thread)
    if (thread->id == id) return thread;
  return NULL;
}

long park(condition_t *condition, enum interruption interruption) {
  current->call.condition = condition;
  current->call.interruption = interruption;
  return PARK;
}

void leave_call(struct thread *thread) {
  struct call *call = &thread->call;
  if (call->file != NULL) release_file(call->file);
  free(call->polled);
  *call = (struct call){.number = call->number, .deadline_nanos = NEVER, .sync_end_nanos = NEVER};
  thread->is_in_call = false;
}

static void end_thread(struct thread *thread) {
  thread->has_ended = true;
  leave_call(thread);
}

static void end_process(struct process *process) {
  process->has_ended = true;
  process->borrows_memory = false;
  close_all_descriptors(process);
  delete_timers_of(process);
  FOR_EACH(child, processes)
    if (child->parent == process) child->parent = NULL;
}

static bool is_crash(int signal) {
  return signal == SIGSEGV || signal == SIGBUS || signal == SIGILL || signal == SIGFPE || signal == SIGABRT;
}

void note_end(pid_t tid, int status) {
  struct thread *thread = threads;
  while (thread != NULL && (thread->tid != tid || thread->has_ended)) thread = thread->next;
  /* The supervisor also inherits zombie children that nobody waited for. */
  if (thread == NULL) return;
  struct process *process = thread->process;
  end_thread(thread);
  /* The kernel reports the main thread last. */
  if (tid == process->pid) end_process(process);
  int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  if (signal == SIGKILL && !process->is_killed)
    fail(RECORD_FAILED, 0, "a server process was killed from outside");
  if (!process->has_ended) return;
  process->status = status & ~WCOREFLAG;
  if (is_crash(signal)) reply(RECORD_CRASHED, signal);
  if (process->parent != NULL) note_signal(process->parent, SIGCHLD, process->id);
}

void sweep_threads(void) {
  for (struct thread *thread = threads, *next; thread != NULL; thread = next) {
    next = thread->next;
    if (!thread->has_ended) continue;
    REMOVE(threads, thread);
    free(thread);
  }
  for (struct process *process = processes, *next; process != NULL; process = next) {
    next = process->next;
    if (!process->has_ended || process->parent != NULL) continue;
    REMOVE(processes, process);
    free(process);
  }
}

void kill_real_processes(void) {
  FOR_EACH(process, processes) {
    if (!process->has_ended && !process->is_killed) kill(process->pid, SIGKILL);
    process->is_killed = true;
  }
  int status;
  /* A child that is just starting is not in the list yet. */
  for (pid_t tid; (tid = waitpid(-1, &status, __WALL)) > 0 || errno == EINTR;)
    if (tid > 0 && WIFSTOPPED(status)) kill(tid, SIGKILL);
}

void kill_server(void) {
  kill_real_processes();
  FOR_EACH(thread, threads) end_thread(thread);
  FOR_EACH(process, processes) end_process(process);
  sweep_threads();
  next_id = FIRST_ID;
}
