#include "time/timers.h"

#include "core/call-table.h"
#include "core/tracee.h"
#include "tasks/signals.h"
#include "time/clock.h"

enum { ALARM_ID = -1 };

/* The start of the kernel's `struct sigevent`. */
struct notification {
  union sigval value;
  int signal, kind, thread_id;
};

/* A timer that sends a signal. */
struct process_timer {
  struct process_timer *next;
  struct process *process;
  int id;
  struct notification notification;
  struct timer timer;
};

static struct timer *running_timers;
static struct process_timer *process_timers;

void cancel_timer(struct timer *timer) {
  REMOVE(running_timers, timer);
  timer->time_nanos = 0;
}

static void start_timer(struct timer *timer, int clock, int64_t nanos, int64_t interval_nanos) {
  cancel_timer(timer);
  timer->interval_nanos = interval_nanos == NEVER ? 0 : interval_nanos;
  if (nanos == 0) return;
  timer->time_nanos = MAX(1, to_monotonic(clock, nanos));
  timer->follows_wall_clock = nanos != NEVER && is_wall_clock(clock);
  APPEND(running_timers, timer);
}

void fire_timers(void) {
  FOR_EACH(timer, running_timers) {
    int64_t late_nanos = shared->now_nanos - timer->time_nanos;
    if (late_nanos < 0) continue;
    uint64_t expirations = timer->interval_nanos <= 0 ? 1 : 1 + late_nanos / timer->interval_nanos;
    timer->time_nanos += expirations * timer->interval_nanos;
    if (timer->interval_nanos <= 0) cancel_timer(timer);
    timer->fire(timer->owner, expirations);
  }
}

int64_t next_timer_nanos(void) {
  int64_t nanos = NEVER;
  FOR_EACH(timer, running_timers) nanos = MIN(nanos, timer->time_nanos);
  return nanos;
}

int64_t move_wall_timers(int64_t nanos) {
  int64_t latest_nanos = 0;
  FOR_EACH(timer, running_timers) {
    if (!timer->follows_wall_clock) continue;
    timer->time_nanos = MAX(1, timer->time_nanos + nanos);
    latest_nanos = MAX(latest_nanos, timer->time_nanos);
  }
  return latest_nanos;
}

long get_timer(const struct timer *timer, address_t setting) {
  struct itimerspec value = {timespec_of(timer->interval_nanos), timespec_of(nanos_until(timer->time_nanos))};
  return WRITE_OPTIONAL(setting, value);
}

long set_timer(struct timer *timer, int flags, address_t setting, address_t old_setting) {
  struct itimerspec value;
  TRY(READ(setting, value));
  TRY(nanos_of(value.it_value));
  TRY(nanos_of(value.it_interval));
  TRY(get_timer(timer, old_setting));
  int clock = flags & TIMER_ABSTIME ? timer->clock : RELATIVE;
  start_timer(timer, clock, nanos_of(value.it_value), nanos_of(value.it_interval));
  return 0;
}

/* ---- Timers that send signals ---- */

static void notify(void *owner, uint64_t expirations) {
  struct process_timer *timer = owner;
  struct notification *notification = &timer->notification;
  if (notification->kind == SIGEV_NONE) return;
  siginfo_t info = {.si_signo = notification->signal, .si_code = SI_TIMER};
  info.si_value = notification->value;
  queue_signal(timer->process, notification->kind == SIGEV_THREAD_ID ? notification->thread_id : 0, &info);
}

static struct process_timer *find_timer(int id) {
  FOR_EACH(timer, process_timers)
    if (timer->process == current->process && timer->id == id) return timer;
  return NULL;
}

static struct process_timer *add_timer(int id, int clock, struct notification notification) {
  struct process_timer *timer = allocate(sizeof *timer);
  *timer = (struct process_timer){.process = current->process, .id = id, .notification = notification};
  timer->timer = (struct timer){.clock = clock, .fire = notify, .owner = timer};
  APPEND(process_timers, timer);
  return timer;
}

static void delete_timer(struct process_timer *timer) {
  cancel_timer(&timer->timer);
  REMOVE(process_timers, timer);
  free(timer);
}

void delete_timers_of(struct process *process) {
  for (struct process_timer *timer = process_timers, *next; timer != NULL; timer = next) {
    next = timer->next;
    if (timer->process == process) delete_timer(timer);
  }
}

static struct timer *own_alarm(void) {
  struct process_timer *alarm = find_timer(ALARM_ID);
  if (alarm == NULL) alarm = add_timer(ALARM_ID, CLOCK_MONOTONIC, (struct notification){.signal = SIGALRM});
  return &alarm->timer;
}

int64_t set_alarm(int64_t nanos, int64_t interval_nanos) {
  int64_t left_nanos = nanos_until(own_alarm()->time_nanos);
  start_timer(own_alarm(), RELATIVE, nanos, interval_nanos);
  return left_nanos;
}

long on_getitimer(int which, address_t setting) {
  struct timer timer = which == ITIMER_REAL ? *own_alarm() : (struct timer){0};
  struct itimerval value = {timeval_of(timer.interval_nanos), timeval_of(nanos_until(timer.time_nanos))};
  return WRITE_OPTIONAL(setting, value);
}

long on_setitimer(int which, address_t setting, address_t old_setting) {
  struct itimerval value = {0};
  if (setting != 0) TRY(READ(setting, value));
  TRY(nanos_of_timeval(value.it_value));
  TRY(nanos_of_timeval(value.it_interval));
  TRY(on_getitimer(which, old_setting));
  if (which == ITIMER_REAL) set_alarm(nanos_of_timeval(value.it_value), nanos_of_timeval(value.it_interval));
  else if (nanos_of_timeval(value.it_value) != 0) return refuse(EINVAL, "setitimer with processor time");
  return 0;
}

long on_timer_create(int clock, address_t event, address_t id) {
  int new_id = 0;
  while (find_timer(new_id) != NULL) new_id += 1;
  struct notification notification = {.value.sival_int = new_id, .signal = SIGALRM};
  if (event != 0) TRY(READ(event, notification));
  add_timer(new_id, clock, notification);
  return WRITE(id, new_id);
}

long on_timer_gettime(int id, address_t setting) {
  struct process_timer *timer = find_timer(id);
  return timer == NULL ? -EINVAL : get_timer(&timer->timer, setting);
}

long on_timer_settime(int id, int flags, address_t setting, address_t old_setting) {
  struct process_timer *timer = find_timer(id);
  return timer == NULL ? -EINVAL : set_timer(&timer->timer, flags, setting, old_setting);
}

long on_timer_delete(int id) {
  struct process_timer *timer = find_timer(id);
  if (timer == NULL) return -EINVAL;
  delete_timer(timer);
  return 0;
}
