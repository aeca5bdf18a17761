/* poll and select. */
#pragma once

#include "core/supervisor.h"

long on_ppoll(address_t fds, unsigned count, address_t timeout, address_t mask);
long on_pselect6(int count, address_t readable, address_t writable, address_t urgent, address_t timeout,
                 address_t mask_pointer);
