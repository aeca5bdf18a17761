/* Defines how each system call is handled, and builds the seccomp filter from that table. */
#pragma once

#include "core/supervisor.h"

/* Installs the filter in this process. Returns false if that fails. */
bool install_filter(void);

/* Returns whether the filter stops the call, whatever its arguments. */
bool always_stops(long number);

const char *name_of_call(long number);

/* Runs the current call's handler. Returns the call's result or an `enum outcome`. */
long handle_call(void);

/* Reports an unsupported call to barksim and the log. Returns -error, as a kernel without the feature would. */
long refuse(int error, const char *format, ...);

/* Refuses the call that raised SIGSYS in the current thread. Returns false if the filter didn't send the signal. */
bool refuse_trapped_call(void);

void reset_refusals(void);
