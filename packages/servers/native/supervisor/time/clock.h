/* The virtual clock, the deadlines of calls, and sleeps. Times are on the server's monotonic clock. */
#pragma once

#include <sys/time.h>

#include "core/shared-memory.h"
#include "core/supervisor.h"

/* The monotonic clock starts here. Programs take a small time for "not set". */
#define UPTIME_NANOS (1000 * SECOND)

/* The supervisor has it at the same address as the server. */
static struct shared *const shared = (struct shared *)SHARED_ADDRESS;

/* The time of the request. The server is ahead of it by the time that its calls have taken. */
extern int64_t request_nanos;

void reset_clock(void);
void advance_clock(const struct request *request);

/* A time of centuries becomes NEVER, and an invalid one -EINVAL. */
int64_t nanos_of(struct timespec time);
int64_t nanos_of_timeval(struct timeval time);
struct timespec timespec_of(int64_t nanos);
struct timeval timeval_of(int64_t nanos);

int64_t after(int64_t nanos);
int64_t nanos_until(int64_t time_nanos);

/* Stands for a clock where a time counts from now. */
enum { RELATIVE = -1 };

int64_t to_monotonic(int clock, int64_t nanos);

/* These set the deadline of the current call, on its first try. A null address or negative millis mean none. */
void set_timeout(int64_t nanos);
void set_timeout_millis(int millis);
long read_deadline(address_t timespec, int clock);

bool has_timed_out(void);

/* Like `read_clock`. A stop is slow, so a loop of these speeds up the clock sooner. */
int64_t read_clock_in_call(int clock);

long on_clock_gettime(int clock, address_t time);
long on_clock_getres(int clock, address_t resolution);
long on_gettimeofday(address_t time, address_t zone);
long on_times(address_t usage);
long on_clock_nanosleep(int clock, int flags, address_t time, address_t left);
long on_nanosleep(address_t duration, address_t left);
long on_sched_yield(void);
