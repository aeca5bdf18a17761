/* Defines how each socket option is handled. Options that aren't just stored integers are in network/sockets.c. */
#pragma once

#include "network/socket.h"

void set_default_options(struct socket *socket);

/* Returns an index into `socket->options`, or a negative errno if the option fails or is unsupported. */
long find_kept_option(int level, int number);

/* Whether an option is enabled. It must be one of KEPT_OPTIONS. */
bool has_option(const struct socket *socket, int level, int number);

bool is_valid_option(int level, int number, int value);

/* Sends RECORD_TIMEOUTS for an open connection, if there is a change to report. */
void report_timeouts(struct socket *socket);
