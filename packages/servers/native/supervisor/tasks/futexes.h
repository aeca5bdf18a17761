/* Futexes. One that processes share must have the same address in each of them, as it has after a fork. */
#pragma once

#include "core/supervisor.h"

/* Wakes the threads that wait for the end of the current one. */
void wake_joiners(void);

long on_futex(address_t address, int operation, int value, address_t timeout, address_t target, int third_value);
