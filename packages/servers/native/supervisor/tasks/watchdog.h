/*
 * Checks a busy server on a real timer, to detect busy-wait loops and report a server that spins forever. Decisions are
 * based on CPU time, so machine load doesn't affect them.
 */
#pragma once

#include "core/supervisor.h"

extern int64_t max_busy_millis;

/* The timer starts with a request, and stops when it fires while the supervisor is idle. */
void start_watchdog(void);
void stop_watchdog(void);

/* Tells the watchdog that all threads are blocked in system calls. */
void note_rest(void);

/* Tells the watchdog that a thread is returning to its own code. */
void note_progress(void);

/* Handles a timer tick, if one is due. This may stop the current thread with STOP_INTERRUPT. */
void watch_running_thread(void);

enum { STOP_LOOP = -2 };

/*
 * Single-steps the current thread after a STOP_INTERRUPT. If its state repeats, it is waiting for another thread and
 * the number of iterations doesn't matter. In that case, leaves it at a deterministic point in the loop and returns
 * STOP_LOOP. Otherwise returns the last stop reason.
 */
int look_for_loop(void);
