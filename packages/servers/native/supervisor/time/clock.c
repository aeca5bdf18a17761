#include "time/clock.h"

#include <sys/times.h>

#include "core/tracee.h"
#include "time/timers.h"

#define MAX_SECONDS 8000000000L

enum { YIELDS_PER_DOUBLING = 2, CLOCK_TICK_NANOS = 10 * MILLISECOND, CLOCK_CHECK_NANOS = 100 * MILLISECOND };

int64_t request_nanos;

/* The latest deadline that a backward step of the wall clock has postponed. */
static int64_t postponed_nanos;

void reset_clock(void) { shared->now_nanos = shared->readings = postponed_nanos = 0; }

/* An absolute wait on the wall clock ends when that clock says so. See clock_nanosleep(2). */
static void move_wall_deadlines(int64_t nanos) {
  int64_t latest_nanos = move_wall_timers(nanos);
  FOR_LIVE_THREADS(thread) {
    struct call *call = &thread->call;
    if (!call->follows_wall_clock || call->deadline_nanos == NEVER) continue;
    call->deadline_nanos += nanos;
    latest_nanos = MAX(latest_nanos, call->deadline_nanos);
  }
  if (nanos > CLOCK_CHECK_NANOS) postponed_nanos = MAX(postponed_nanos, latest_nanos);
}

void advance_clock(const struct request *request) {
  request_nanos = UPTIME_NANOS + request->monotonic_micros * MICROSECOND;
  shared->now_nanos = MAX(shared->now_nanos, request_nanos);
  int64_t step_nanos = request->wall_micros * MICROSECOND - request_nanos - shared->wall_offset_nanos;
  shared->wall_offset_nanos += step_nanos;
  if (step_nanos != 0) move_wall_deadlines(-step_nanos);
}

int64_t next_clock_check_nanos(void) { return postponed_nanos > shared->now_nanos ? after(CLOCK_CHECK_NANOS) : NEVER; }

int64_t nanos_of(struct timespec time) {
  if (time.tv_sec < 0 || time.tv_nsec < 0 || time.tv_nsec >= SECOND) return -EINVAL;
  return time.tv_sec > MAX_SECONDS ? NEVER : time.tv_sec * SECOND + time.tv_nsec;
}

int64_t nanos_of_timeval(struct timeval time) {
  if (time.tv_usec < 0 || time.tv_usec >= SECOND / MICROSECOND) return -EINVAL;
  return nanos_of((struct timespec){time.tv_sec, time.tv_usec * MICROSECOND});
}

struct timespec timespec_of(int64_t nanos) { return (struct timespec){nanos / SECOND, nanos % SECOND}; }

struct timeval timeval_of(int64_t nanos) { return (struct timeval){nanos / SECOND, nanos % SECOND / MICROSECOND}; }

int64_t after(int64_t nanos) { return nanos == NEVER ? NEVER : shared->now_nanos + nanos; }

int64_t nanos_until(int64_t time_nanos) { return MAX(0, time_nanos - shared->now_nanos); }

int64_t to_monotonic(int clock, int64_t nanos) {
  if (clock == RELATIVE) return after(nanos);
  return nanos != NEVER && is_wall_clock(clock) ? nanos - shared->wall_offset_nanos : nanos;
}

void set_timeout(int64_t nanos) {
  if (!current->call.is_retry) current->call.deadline_nanos = after(nanos);
}

void set_timeout_millis(int millis) { set_timeout(millis < 0 ? NEVER : millis * MILLISECOND); }

long read_deadline(address_t timespec, int clock) {
  if (current->call.is_retry || timespec == 0) return 0;
  struct timespec time;
  TRY(READ(timespec, time));
  TRY(nanos_of(time));
  current->call.deadline_nanos = to_monotonic(clock, nanos_of(time));
  current->call.follows_wall_clock = is_wall_clock(clock);
  return 0;
}

bool has_timed_out(void) {
  struct call *call = &current->call;
  if (call->deadline_nanos > shared->now_nanos) return false;
  call->is_idle |= !call->is_retry;
  return true;
}

int64_t read_clock_in_call(int clock) {
  current->call.is_idle = true;
  shared->readings += READINGS_PER_DOUBLING;
  return read_clock(shared, clock);
}

long on_clock_gettime(int clock, address_t time) {
  struct timespec now = timespec_of(read_clock_in_call(clock));
  return WRITE(time, now);
}

long on_clock_getres(int clock, address_t resolution) {
  struct timespec nanosecond = {0, 1};
  return WRITE_OPTIONAL(resolution, nanosecond);
}

long on_gettimeofday(address_t time, address_t zone) {
  struct timeval now = timeval_of(read_clock_in_call(CLOCK_REALTIME));
  TRY(WRITE_OPTIONAL(zone, (struct timezone){0}));
  return WRITE_OPTIONAL(time, now);
}

long on_times(address_t usage) {
  TRY(WRITE_OPTIONAL(usage, (struct tms){0}));
  return read_clock_in_call(CLOCK_MONOTONIC) / CLOCK_TICK_NANOS;
}

long on_clock_nanosleep(int clock, int flags, address_t time, address_t left) {
  bool is_absolute = flags & TIMER_ABSTIME;
  TRY(read_deadline(time, is_absolute ? clock : RELATIVE));
  if (has_timed_out()) return 0;
  /* Only a signal wakes the thread early. */
  struct timespec rest = timespec_of(nanos_until(current->call.deadline_nanos));
  if (current->call.is_retry && !is_absolute) TRY(WRITE_OPTIONAL(left, rest));
  return park(NULL, FAILS_WITH_EINTR);
}

long on_nanosleep(address_t duration, address_t left) { return on_clock_nanosleep(CLOCK_MONOTONIC, 0, duration, left); }

/* A yield is implemented as a short sleep, which grows longer with repeated yields. */
long on_sched_yield(void) {
  current->call.is_idle = true;
  if (current->call.is_retry) return 0;
  set_timeout(MICROSECOND << MIN(current->yields / YIELDS_PER_DOUBLING, MAX_DOUBLINGS));
  current->yields += 1;
  return park(NULL, UNINTERRUPTIBLE);
}
