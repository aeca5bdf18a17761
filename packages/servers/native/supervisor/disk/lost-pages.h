/*
 * Tracks the pages that a failed sync didn't save. As on ext4 and XFS, they stay in the page cache but count as clean,
 * so reads still return their data and later syncs skip them (Rebello et al., ATC 2020).
 */
#pragma once

#include "core/supervisor.h"

/* Turns the file's unsynced writes into lost pages. */
void lose_unsynced_writes(ino_t inode);

/* Call this before changing a byte range. Its lost pages become unsynced writes again. */
void redirty_lost_pages(ino_t inode, off_t start, off_t end);

/* Removes the lost pages from the page cache, so that the files show what the disk has. */
void evict_lost_pages(void);
