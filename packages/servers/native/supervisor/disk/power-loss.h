/* Undoes the journaled changes that barksim decided to lose. The server must not be running. */
#pragma once

#include "core/supervisor.h"

/* These handle REQUEST_LIST_UNSYNCED and REQUEST_LOSE_POWER. */
void list_unsynced(void);
void lose_power(char *words);
