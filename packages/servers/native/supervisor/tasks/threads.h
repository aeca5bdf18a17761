/* The threads and processes of the server. All threads are stopped, except for the one whose turn it is. */
#pragma once

#include <sys/resource.h>

#include "arch/arch.h"
#include "core/supervisor.h"

/* A handler returns the result of its call, or one of these. */
enum outcome {
  /* The thread waits. Then the handler runs again. */
  PARK = -5000,
  /* The kernel carries out the call, without another stop. */
  PASS,
  /* The thread makes the call again, after its signal handlers. */
  RESTART,
};

/* The effect of a signal handler on a parked call. */
enum interruption { FAILS_WITH_EINTR, FOLLOWS_SA_RESTART, UNINTERRUPTIBLE };

/* One bit for each signal, as in the kernel. */
typedef uint64_t signals_t;

struct thread;
typedef bool condition_t(struct thread *thread);

/* The changes of disk/journal.h that a sync covers, by their numbers. A zeroed one covers nothing. */
struct sync_scope {
  uint64_t last_entry, last_write;
  /* The file whose writes and resizes it covers, or 0 for all files. */
  ino_t inode;
};

/* The call that a thread is in. All fields are reset for each call. */
struct call {
  long number;
  long args[6];
  bool is_retry;
  /* The call does no work, and may be part of a loop that waits. */
  bool is_idle;
  /* The call does not begin before this time. */
  int64_t stall_end_nanos;

  /* A parked thread wakes at the deadline, when its condition holds, or with the request at which its sync ends. */
  int64_t deadline_nanos;
  condition_t *condition;
  int64_t sync_end_nanos;
  enum interruption interruption;
  /* The signals that are blocked during this call only. */
  bool has_mask;
  signals_t mask;

  /* The number of bytes that earlier tries have transferred. */
  size_t progress;
  struct sync_scope sync_scope;
  /* The things that conditions look at. The call owns `polled`, and a reference to `file`. */
  struct file *file;
  int events;
  struct pollfd *polled;
  size_t polled_count;
  signals_t awaited_signals;
  int child_id;
  struct futex_wait {
    /* 0 once the thread has been woken. */
    address_t address;
    uint32_t bits;
    bool is_private;
    uint64_t ticket;
  } futex;
};

struct process {
  struct process *next;
  pid_t pid;
  /* The ids that the server sees. */
  int id, group_id, session_id;
  /* NULL once no process can wait for this one. */
  struct process *parent;
  /* The supervisor has sent SIGKILL. */
  bool is_killed;
  bool has_ended;
  /* As from waitpid. */
  int status;
  /* It is a child of vfork, and has not called exec yet. */
  bool borrows_memory;

  /* The signals that may be pending in the kernel, and the id of the last sender of each. */
  signals_t sent_signals;
  int senders[NSIG];

  struct descriptor *descriptors;
  int descriptor_count;

  struct inherited {
    address_t heap_end, next_mapping;
    mode_t umask;
    struct rlimit limits[RLIM_NLIMITS];
  } inherited;
};

struct thread {
  struct thread *next;
  pid_t tid;
  /* The id that the server sees. */
  int id;
  struct process *process;
  bool is_in_call, is_parked;
  /* The kernel has not started the call yet, so another one can take its place. */
  bool is_at_entry;
  /* It is a first thread that has called exit. The kernel would report its end only with that of the process. */
  bool has_left;
  bool has_ended;
  /* As at the entry of the call. They are saved only for a real call or a restart. */
  registers_t registers;
  struct call call;
  signals_t sent_signals;
  address_t cleared_at_exit;
  /* The number of yields since its last call that has done some work. */
  int yields;
};

/* In the order of their starts. The first process is the main one. */
extern struct thread *threads;
extern struct process *processes;

/* The thread whose turn it is. Handlers and the functions of core/tracee.h work on it. */
extern struct thread *current;

#define FOR_LIVE_THREADS(thread) FOR_EACH(thread, threads) if (!thread->has_ended && !thread->has_left)

/* Returns the first thread of the new process. `parent` is NULL for the main process. */
struct thread *add_process(pid_t pid, struct process *parent);
struct thread *add_thread(pid_t tid, struct process *process);

/* These return NULL for an unknown id. */
struct process *find_process(int id);
struct thread *find_thread(int id);

/* Returns PARK. The condition may be NULL. */
long park(condition_t *condition, enum interruption interruption);

/* Releases what the call of a thread holds. */
void leave_call(struct thread *thread);

/* Takes note of an end that waitpid has reported. */
void note_end(pid_t tid, int status);

/* Frees the threads and processes that have ended. */
void sweep_threads(void);

/* Kills all processes, and waits for their end. The lists stay as they are. */
void kill_real_processes(void);

/* Also empties the lists. */
void kill_server(void);
