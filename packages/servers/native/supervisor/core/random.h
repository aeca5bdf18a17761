/* Two seeded random streams: one for scheduling threads, and one for the random bytes that the server requests. */
#pragma once

#include "files/descriptors.h"

/* /dev/random and /dev/urandom. */
extern const struct file_type RANDOM_DEVICE;

void seed_random(uint32_t seed);

/* Returns a number below `count`, for the scheduler. */
uint64_t choose(uint64_t count);

void fill_random(void *bytes, size_t length);
uint64_t mix_bits(uint64_t bits);

long on_getrandom(address_t buffer, size_t length);
