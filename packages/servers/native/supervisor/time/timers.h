/* Timers on the virtual clock, used for alarms, POSIX timers and timerfd. */
#pragma once

#include "tasks/threads.h"

struct timer {
  struct timer *next;
  /* The expiry time, or 0 if the timer is disarmed. */
  int64_t time_nanos;
  int64_t interval_nanos;
  int clock;
  /* Whether the expiry time was given as a wall-clock time. */
  bool follows_wall_clock;
  void (*fire)(void *owner, uint64_t expirations);
  void *owner;
};

void fire_timers(void);
int64_t next_timer_nanos(void);
void cancel_timer(struct timer *timer);
void delete_timers_of(struct process *process);

/* Moves the timers that follow the wall clock. Returns the latest of their expiry times, or 0. */
int64_t move_wall_timers(int64_t nanos);

/* The settings are addresses of a `struct itimerspec` in the server. */
long get_timer(const struct timer *timer, address_t setting);
long set_timer(struct timer *timer, int flags, address_t setting, address_t old_setting);

/* Sets the current process's alarm, and returns the nanoseconds remaining on the previous one. */
int64_t set_alarm(int64_t nanos, int64_t interval_nanos);

long on_getitimer(int which, address_t setting);
long on_setitimer(int which, address_t setting, address_t old_setting);
long on_timer_create(int clock, address_t event, address_t id);
long on_timer_gettime(int id, address_t setting);
long on_timer_settime(int id, int flags, address_t setting, address_t old_setting);
long on_timer_delete(int id);
