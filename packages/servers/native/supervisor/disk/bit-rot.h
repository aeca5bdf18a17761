/* Corrupts the server's files. */
#pragma once

#include "core/supervisor.h"

/* These implement REQUEST_FLIP_BIT and REQUEST_REPAIR. */
void flip_bit(const char *label, const char *prefix, uint32_t seed);
void repair_flip(const char *label);

void forget_flips(void);
