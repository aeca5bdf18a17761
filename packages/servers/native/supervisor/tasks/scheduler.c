#include "tasks/scheduler.h"

#include "core/call-table.h"
#include "core/random.h"
#include "core/tracee.h"
#include "disk/file-calls.h"
#include "tasks/signals.h"
#include "tasks/watchdog.h"
#include "time/clock.h"
#include "time/timers.h"

enum {
  CALL_NANOS = 200,
  /* Sleeps that end this soon after the request time are completed without another request. */
  LEAD_NANOS = 200 * MICROSECOND,
  /* This limit ensures that a server that never goes idle still receives input. */
  MAX_CALLS_PER_REQUEST = 100000,
  /* On average, one in this many handled calls preempts the thread. */
  PREEMPTION_ODDS = 8,
  LOOP_SLEEP_NANOS = 5 * MILLISECOND,
  MILLION = 1000000,
};

uint64_t history;
FILE *trace;

static int calls_left;
/* Whether no thread may run until REQUEST_CONTINUE. */
static bool is_held;
/* The thread that awaits a decision about its call, and then keeps its turn. */
static struct thread *asking_thread;

/* ---- One turn ---- */

void enter_call(void) {
  leave_call(current);
  current->call.number = read_call(current->call.args);
  current->is_in_call = current->is_at_entry = true;
}

static bool emulate_instruction(int signal) {
  registers_t registers = read_registers();
  if (!arch_emulate_instruction(signal, &registers)) return false;
  write_registers(registers);
  return true;
}

/* Returns the signal to deliver after this stop, or 0. */
static int signal_after(int stop) {
  if (stop >= NSIG) return 0;
  note_progress();
  if ((stop == SIGSEGV || stop == SIGILL) && emulate_instruction(stop)) return 0;
  if (stop == SIGSYS && refuse_trapped_call()) return 0;
  return prepare_delivery(stop);
}

/* Runs the thread until it makes a system call, exits or is caught busy-waiting. */
static void run_to_call(void) {
  note_progress();
  for (int signal = 0, stop;; signal = signal_after(stop)) {
    stop = resume(PTRACE_CONT, signal);
    if (stop == STOP_INTERRUPT) stop = look_for_loop();
    if (stop == STOP_SECCOMP) return enter_call();
    if (stop == STOP_ENDED) return await_end(current->process);
    if (stop == STOP_LOOP) break;
  }
  leave_call(current);
  current->call.deadline_nanos = after(LOOP_SLEEP_NANOS);
  current->is_parked = true;
}

static void trace_call(long result) {
  const struct call *call = &current->call;
  fprintf(trace, "%ld [%d] %s(%#lx, %#lx, %#lx)", shared->now_nanos - UPTIME_NANOS, current->id,
          name_of_call(call->number), call->args[0], call->args[1], call->args[2]);
  if (result != PASS) fprintf(trace, " = %ld", result);
  fputc('\n', trace);
}

static void count_call(long result) {
  calls_left -= 1;
  shared->now_nanos += CALL_NANOS;
  if (!current->call.is_idle) shared->readings = current->yields = 0;
  long facts[] = {current->id, current->call.number, result, shared->now_nanos};
  for (size_t i = 0; i < COUNT_OF(facts); i += 1) history = mix_bits(history + facts[i]);
  if (trace != NULL) trace_call(result);
}

/* Handles the current call. Returns whether the thread keeps its turn. */
static bool try_call(void) {
  long result = handle_call();
  if (current->has_ended || current->has_left) return false;
  if (result == HOLD) {
    is_held = true;
    asking_thread = current;
    return false;
  }
  if (result == PARK) result = interrupt_call();
  if (result == PARK) {
    current->is_parked = current->call.is_retry = true;
    return false;
  }
  if (result == PASS && (!current->is_at_entry || calls_left <= 0)) result = run_call();
  if (result != PASS) set_result(result);
  if (result != RESTART) count_call(result);
  is_held = current->call.decision.holds_after;
  leave_call(current);
  if (is_held) {
    reply(RECORD_CALL_ENDED, current->id);
    return false;
  }
  /* A call passed to the kernel must complete before another thread runs. */
  return result == PASS || result == RESTART || (calls_left > 0 && choose(PREEMPTION_ODDS) != 0);
}

/* Returns whether the thread stalls before the call that it has just entered. */
static bool draw_stall(const struct request *request) {
  if (request->stall_ppm == 0 || choose(MILLION) >= request->stall_ppm) return false;
  int64_t micros = choose(request->stall_micros + 1UL);
  current->call.stall_end_nanos = after(micros * MICROSECOND);
  const char *name = name_of_call(current->call.number);
  reply_with(RECORD_STALLS, micros, name, strlen(name));
  return true;
}

static void give_turn(struct thread *thread, const struct request *request) {
  current = thread;
  thread->is_parked = false;
  do {
    if (thread->is_in_call) continue;
    run_to_call();
    if (!thread->is_in_call || draw_stall(request)) return;
  } while (try_call());
}

/* ---- The order of turns ---- */

static bool is_stalled(const struct thread *thread) { return thread->call.stall_end_nanos > shared->now_nanos; }

static bool can_run(struct thread *thread) {
  const struct call *call = &thread->call;
  if (is_stalled(thread)) return false;
  if (!thread->is_parked || call->deadline_nanos <= shared->now_nanos) return true;
  return call->sync_end_nanos <= request_nanos || (call->condition != NULL && call->condition(thread));
}

/* Picks a random runnable thread, or returns NULL if all are blocked. */
static struct thread *choose_thread(void) {
  struct thread *chosen = NULL;
  int count = 0;
  FOR_LIVE_THREADS(thread) {
    if (!can_run(thread)) continue;
    count += 1;
    if (count == 1 || choose(count) == 0) chosen = thread;
  }
  return chosen;
}

static int64_t next_deadline_nanos(void) {
  int64_t nanos = next_timer_nanos();
  FOR_LIVE_THREADS(thread)
    nanos = MIN(nanos, is_stalled(thread) ? thread->call.stall_end_nanos : thread->call.deadline_nanos);
  return nanos;
}

/* Called once all threads are blocked. Returns the time when the server needs its next tick. */
static int64_t come_to_rest(int64_t wake_nanos) {
  bool has_loop = false;
  FOR_LIVE_THREADS(thread) {
    wake_nanos = MIN(wake_nanos, thread->call.sync_end_nanos);
    has_loop |= !thread->is_in_call;
  }
  if (!has_loop) note_rest();
  return MIN(wake_nanos, next_clock_check_nanos());
}

void release_server(const char *decision) {
  is_held = false;
  if (decision == NULL) asking_thread = NULL;
  if (asking_thread != NULL) decide_call(&asking_thread->call, decision);
}

int64_t run_server(const struct request *request) {
  struct thread *interrupted = asking_thread;
  asking_thread = NULL;
  if (interrupted == NULL) calls_left = MAX_CALLS_PER_REQUEST;
  else give_turn(interrupted, request);
  while (!processes->has_ended && !is_held) {
    if (calls_left <= 0) return shared->now_nanos;
    sweep_threads();
    fire_timers();
    struct thread *thread = choose_thread();
    if (thread != NULL) {
      give_turn(thread, request);
      continue;
    }
    int64_t deadline_nanos = next_deadline_nanos();
    if (deadline_nanos > request_nanos + LEAD_NANOS) return come_to_rest(deadline_nanos);
    shared->now_nanos = deadline_nanos;
  }
  return NEVER;
}
