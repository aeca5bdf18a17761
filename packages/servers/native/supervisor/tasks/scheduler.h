/* Runs the server's threads one at a time, in an order determined by the seed. */
#pragma once

#include "core/supervisor.h"

/* A hash of all system calls since boot, including their threads, times and results. */
extern uint64_t history;

/* If not NULL, each system call is logged to this file. */
extern FILE *trace;

/* Runs threads until all are blocked or the main process exits. Returns when the server next needs to wake up. */
int64_t run_server(const struct request *request);

/* Lets a held server run again. `decision` is the payload of REQUEST_CONTINUE, or NULL if the server was killed. */
void release_server(const char *decision);

/* Records the call at which the current thread has stopped. */
void enter_call(void);
