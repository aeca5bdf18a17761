/* The fate of each system call, and the seccomp filter that follows from it. */
#pragma once

#include "core/supervisor.h"

/* Installs the filter in this process. Returns false if that fails. */
bool install_filter(void);

/* Returns whether the filter stops the call, whatever its arguments. */
bool always_stops(long number);

const char *name_of_call(long number);

/* Runs the handler of the current call. Returns its result, or an `enum outcome`. */
long handle_call(void);

/* Names a call that is not supported, to barksim and in the log. Returns -error: that of a kernel which lacks it. */
long refuse(int error, const char *format, ...);

/* Refuses the call for which the current thread has got SIGSYS. Returns false if the signal is not from the filter. */
bool refuse_trapped_call(void);

void reset_refusals(void);
