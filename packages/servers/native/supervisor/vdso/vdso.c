/* Replaces the kernel's vDSO for both libc and Go, so servers can read the virtual clock without a ptrace stop. */
#include <sys/syscall.h>
#include <sys/time.h>

#include "core/shared-memory.h"

enum { READINGS_PER_YIELD = 512 };

static int64_t read_nanos(int clock) {
  struct shared *memory = (struct shared *)SHARED_ADDRESS;
  /* A thread that only polls the clock must not starve the others. */
  if ((memory->readings + 1) % READINGS_PER_YIELD == 0) arch_call(SYS_sched_yield);
  return read_clock(memory, clock);
}

int ARCH_VDSO_NAME(clock_gettime)(int clock, struct timespec *time) {
  int64_t nanos = read_nanos(clock);
  *time = (struct timespec){nanos / SECOND, nanos % SECOND};
  return 0;
}

int ARCH_VDSO_NAME(gettimeofday)(struct timeval *time, struct timezone *zone) {
  int64_t nanos = read_nanos(CLOCK_REALTIME);
  if (time != NULL) *time = (struct timeval){nanos / SECOND, nanos % SECOND / MICROSECOND};
  if (zone != NULL) *zone = (struct timezone){0};
  return 0;
}

time_t ARCH_VDSO_NAME(time)(time_t *result) {
  time_t seconds = read_nanos(CLOCK_REALTIME) / SECOND;
  if (result != NULL) *result = seconds;
  return seconds;
}

int ARCH_VDSO_NAME(getcpu)(unsigned *processor, unsigned *node) {
  if (processor != NULL) *processor = 0;
  if (node != NULL) *node = 0;
  return 0;
}
