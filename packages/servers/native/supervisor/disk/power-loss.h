/* Undoes the changes of the journal that barksim has chosen to lose. The server must not run meanwhile. */
#pragma once

#include "core/supervisor.h"

/* These carry out REQUEST_LIST_UNSYNCED and REQUEST_LOSE_POWER. */
void list_unsynced(void);
void lose_power(const char *survivals, size_t count, uint32_t seed);
