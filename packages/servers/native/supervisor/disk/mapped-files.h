/*
 * Detects stores to shared mappings of files under /data. Stores don't involve a system call, so the supervisor keeps a
 * copy of each mapped file until the server exits. Any page that differs from the copy is journaled as a write.
 *
 * The order of stores between two comparisons isn't tracked. The real cost of a sync is proportional to the amount of
 * data in the file.
 */
#pragma once

#include "core/supervisor.h"

/* Starts watching a regular file in AREA_DATA. The functions below ignore files that aren't watched. */
void watch_mapped_file(const char *real, ino_t inode);

/* Journals any stores to the pages in this range. An inode of 0 means all files. */
void collect_stores(ino_t inode, off_t start, off_t end);

/* Call these after a system call changes the file, so that the change isn't mistaken for a store. */
void copy_written(ino_t inode, off_t start, off_t end);
void copy_length(ino_t inode, off_t length);

/* Collects any remaining stores and stops watching. Call this after the server exits. */
void release_mapped_files(void);
