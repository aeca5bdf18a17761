/* The server's standard streams. By default, stdin is /dev/null, and stdout and stderr go to the log. */
#pragma once

#include <stddef.h>

/* The value of `--streams` (see protocol.h), or -1. */
extern int streams_connection;

/* Adds the standard streams to the current process, which must be the main one. */
void add_standard_descriptors(void);

void feed_standard_input(const void *bytes, size_t length);
