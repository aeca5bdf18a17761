/* The virtual clock, call deadlines and sleeps. Times are on the server's monotonic clock. */
#pragma once

#include <sys/time.h>

#include "core/shared-memory.h"
#include "core/supervisor.h"

/* The monotonic clock's initial value. It is large because programs treat small values as "not set". */
#define UPTIME_NANOS (1000 * SECOND)

/* The shared memory, mapped at the same address in the supervisor and the server. */
static struct shared *const shared = (struct shared *)SHARED_ADDRESS;

/* The current request's time. The server's clock is ahead by however long its calls have taken. */
extern int64_t request_nanos;

void reset_clock(void);
void advance_clock(const struct request *request);

/*
 * Returns when to ask for the time again, or NEVER. Only requests bring the time, so a wait that a backward step has
 * prolonged wouldn't otherwise notice that the clock has been corrected.
 */
int64_t next_clock_check_nanos(void);

/* These convert times. Values of several centuries become NEVER, and invalid ones become -EINVAL. */
int64_t nanos_of(struct timespec time);
int64_t nanos_of_timeval(struct timeval time);
struct timespec timespec_of(int64_t nanos);
struct timeval timeval_of(int64_t nanos);

int64_t after(int64_t nanos);
int64_t nanos_until(int64_t time_nanos);

/* A pseudo clock id for times that are relative to now. */
enum { RELATIVE = -1 };

int64_t to_monotonic(int clock, int64_t nanos);

/* These set the current call's deadline on its first attempt. A null address or negative `millis` means none. */
void set_timeout(int64_t nanos);
void set_timeout_millis(int millis);
long read_deadline(address_t timespec, int clock);

bool has_timed_out(void);

/* Like `read_clock`, but speeds the clock up sooner in a loop, because each system call is a slow ptrace stop. */
int64_t read_clock_in_call(int clock);

long on_clock_gettime(int clock, address_t time);
long on_clock_getres(int clock, address_t resolution);
long on_gettimeofday(address_t time, address_t zone);
long on_times(address_t usage);
long on_clock_nanosleep(int clock, int flags, address_t time, address_t left);
long on_nanosleep(address_t duration, address_t left);
long on_sched_yield(void);
