/* The server's threads and processes. All threads are stopped, except for the one whose turn it is. */
#pragma once

#include <sys/resource.h>

#include "arch/arch.h"
#include "core/supervisor.h"

/* A handler returns the result of its call, or one of these. */
enum outcome {
  /* The thread blocks, and the handler runs again when it wakes. */
  PARK = -5000,
  /* The kernel runs the call, without another stop. */
  PASS,
  /* The thread runs its signal handlers and then repeats the call. */
  RESTART,
  /* The whole server waits for barksim's decision, and the handler then runs again. See disk/file-calls.h. */
  HOLD,
};

/* The effect of a signal handler on a parked call. */
enum interruption { FAILS_WITH_EINTR, FOLLOWS_SA_RESTART, UNINTERRUPTIBLE };

/* One bit for each signal, as in the kernel. */
typedef uint64_t signals_t;

struct thread;
typedef bool condition_t(struct thread *thread);

/* The journal changes that a sync covers, by change number (see disk/journal.h). A zeroed scope covers nothing. */
struct sync_scope {
  uint64_t last_entry, last_write;
  /* The synced file or directory, or 0 for everything. */
  ino_t inode;
  /* If false, the sync only saves the file's first name. */
  bool covers_renames;
  /* Whether saving one entry change also saves all earlier ones. */
  bool is_ordered;
};

/* What barksim has decided about a call that changes a file. */
struct decision {
  bool is_made;
  /* The errno that the call fails with, or 0. */
  int error;
  /* The number of bytes after which a write stops short, or 0. */
  size_t max_bytes;
  /* Whether the server is held once the call has finished, so that barksim can kill it there. */
  bool holds_after;
};

/* The call that a thread is in. All fields are reset for each call. */
struct call {
  long number;
  long args[6];
  bool is_retry;
  /* Whether the call does no work, and so may be part of a busy-wait loop. */
  bool is_idle;
  /* The call does not begin before this time. */
  int64_t stall_end_nanos;

  /* A parked thread wakes at the deadline, when its condition holds, or on the first request after its sync ends. */
  int64_t deadline_nanos;
  /* Whether the deadline stands for a wall-clock time, and so moves when that clock is set. */
  bool follows_wall_clock;
  condition_t *condition;
  int64_t sync_end_nanos;
  enum interruption interruption;
  /* The signals that are blocked during this call only. */
  bool has_mask;
  signals_t mask;

  /* The number of bytes transferred by earlier attempts. */
  size_t progress;
  struct sync_scope sync_scope;
  struct decision decision;
  /* State used by wake conditions. The call owns `polled` and holds a reference to `file`. */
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
  /* Whether the supervisor has sent SIGKILL. */
  bool is_killed;
  bool has_ended;
  /* The waitpid status. */
  int status;
  /* Whether this is a vfork child that hasn't called exec yet. */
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
  /* Set while the kernel hasn't started the call, so it can still be replaced with another. */
  bool is_at_entry;
  /* Set for a main thread that called exit. The kernel wouldn't report that until the whole process exits. */
  bool has_left;
  bool has_ended;
  /* The registers on entry to the call. They are only saved for a real call or a restart. */
  registers_t registers;
  struct call call;
  signals_t sent_signals;
  address_t cleared_at_exit;
  /* The number of yields since the thread's last call that did real work. */
  int yields;
};

/* Both lists are in start order, so the main process comes first. */
extern struct thread *threads;
extern struct process *processes;

/* The thread whose turn it is. Handlers and the functions in core/tracee.h operate on it. */
extern struct thread *current;

#define FOR_LIVE_THREADS(thread) FOR_EACH(thread, threads) if (!thread->has_ended && !thread->has_left)

/* Adds a process and returns its main thread. `parent` is NULL for the main process. */
struct thread *add_process(pid_t pid, struct process *parent);
struct thread *add_thread(pid_t tid, struct process *process);

/* These return NULL for an unknown id. */
struct process *find_process(int id);
struct thread *find_thread(int id);

/* Sets the current call's wake condition, which may be NULL, and returns PARK. */
long park(condition_t *condition, enum interruption interruption);

/* Releases the resources held by a thread's call. */
void leave_call(struct thread *thread);

/* Records an exit reported by waitpid. */
void note_end(pid_t tid, int status);

/* Frees the threads and processes that have ended. */
void sweep_threads(void);

/* Kills all processes and waits for them to exit, but leaves the lists intact. */
void kill_real_processes(void);

/* Kills all processes and empties the lists. */
void kill_server(void);
