/* The standard input, output and error of the server. By default, they are /dev/null and the log. */
#pragma once

#include <stddef.h>

/* The option `--streams` of protocol.h, or -1. */
extern int streams_connection;

/* Gives them to the current process, which is the main one. */
void add_standard_descriptors(void);

void feed_standard_input(const void *bytes, size_t length);
