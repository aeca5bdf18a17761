/*
 * Looks at a busy server on a real timer. It finds loops that wait without a call, and reports a server that spins.
 * Its decisions go by processor time, so the load of the machine does not change them.
 */
#pragma once

#include "core/supervisor.h"

extern int64_t patience_millis;

/* The timer runs from a request until it finds the supervisor idle. */
void start_watchdog(void);
void stop_watchdog(void);

/* Tells the watchdog that all threads wait in calls. */
void note_rest(void);

/* Tells the watchdog that a thread returns to its own code. */
void note_progress(void);

/* Does the work of a tick, if one is due. It may cause a STOP_INTERRUPT of the current thread. */
void watch_running_thread(void);

enum { STOP_LOOP = -2 };

/*
 * Steps through the current thread after a STOP_INTERRUPT. If its state goes round in a cycle, it waits for another
 * thread, and the number of rounds does not matter. It then stays at a fixed point of the cycle, and the result is
 * STOP_LOOP. Otherwise the result is the reason of its last stop.
 */
int look_for_loop(void);
