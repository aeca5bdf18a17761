/* Memory shared by the supervisor and all server processes. Only one runs at a time, so no locks are needed. */
#pragma once

#include <limits.h>
#include <stdint.h>
#include <time.h>

#include "arch/arch.h"

#define SHARED_ADDRESS ARCH_FIRST_ADDRESS
#define MICROSECOND 1000L
#define MILLISECOND 1000000L
#define SECOND 1000000000L

enum { LARGEST_PAGE_BYTES = 1 << 16 };
enum { READING_NANOS = 25, READINGS_PER_DOUBLING = 32, MAX_DOUBLINGS = 10 };

struct shared {
  char vdso[LARGEST_PAGE_BYTES - 16];
  char call_instruction[16];
  /* The monotonic clock. */
  int64_t now_nanos;
  int64_t wall_offset_nanos;
  /* The number of clock reads since the last call that did real work. */
  uint64_t readings;
  /* Space for an injected call's argument, since a goroutine's stack may be too small. */
  char scratch[PATH_MAX];
};

static inline bool is_wall_clock(int clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
}

/* Returns nanoseconds. Each read advances the clock, increasingly so in a loop, so that busy-waits finish. */
static inline int64_t read_clock(struct shared *memory, int clock) {
  uint64_t doublings = memory->readings / READINGS_PER_DOUBLING;
  memory->readings += 1;
  memory->now_nanos += READING_NANOS << (doublings < MAX_DOUBLINGS ? doublings : MAX_DOUBLINGS);
  return memory->now_nanos + (is_wall_clock(clock) ? memory->wall_offset_nanos : 0);
}
