/* Timers on the virtual clock: alarms, the timers of POSIX, and the base of timerfd. */
#pragma once

#include "tasks/threads.h"

struct timer {
  struct timer *next;
  /* 0 while it is not set. */
  int64_t time_nanos;
  int64_t interval_nanos;
  int clock;
  void (*fire)(void *owner, uint64_t expirations);
  void *owner;
};

void fire_timers(void);
int64_t next_timer_nanos(void);
void cancel_timer(struct timer *timer);
void delete_timers_of(struct process *process);

/* Both take addresses of a `struct itimerspec`. */
long get_timer(const struct timer *timer, address_t setting);
long set_timer(struct timer *timer, int flags, address_t setting, address_t old_setting);

/* Returns the nanoseconds that the previous alarm of the current process had left. */
int64_t set_alarm(int64_t nanos, int64_t interval_nanos);

long on_getitimer(int which, address_t setting);
long on_setitimer(int which, address_t setting, address_t old_setting);
long on_timer_create(int clock, address_t event, address_t id);
long on_timer_gettime(int id, address_t setting);
long on_timer_settime(int id, int flags, address_t setting, address_t old_setting);
long on_timer_delete(int id);
