/* Corrupts the server's files. */
#pragma once

#include "core/supervisor.h"

/* Implements REQUEST_FLIP_BIT. */
void flip_bit(const char *prefix, uint32_t seed);
