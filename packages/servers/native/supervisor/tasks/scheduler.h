/* Gives turns to the threads of the server. The seed decides their order. */
#pragma once

#include "core/supervisor.h"

/* A hash of the calls of this boot, with their threads, times and results. */
extern uint64_t history;

/* Gets a line for each of those calls. May be NULL. */
extern FILE *trace;

/* Gives turns until all threads wait, or the main process ends. Returns the time at which the server has more to do. */
int64_t run_server(const struct request *request);

/* Takes note of the call at which the current thread has stopped. */
void enter_call(void);
