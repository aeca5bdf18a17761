/*
 * Stores into shared mappings of files below /data. They make no call, so the supervisor keeps a copy of each mapped
 * file until the server ends. Each page that differs from that copy enters the journal as a write.
 *
 * It leaves out the order of stores between two comparisons.
 * A sync takes time in proportion to the data of its file.
 */
#pragma once

#include "core/supervisor.h"

/* `real` is a path of a regular file in AREA_DATA. The functions that take an inode ignore all other files. */
void watch_mapped_file(const char *real, ino_t inode);

/* Adds the stores into the pages of this range to the journal. The inode 0 stands for all files. */
void collect_stores(ino_t inode, off_t start, off_t end);

/* Call these after a call has changed the file, so that its change is not taken for a store. */
void copy_written(ino_t inode, off_t start, off_t end);
void copy_length(ino_t inode, off_t length);

/* Call this after the end of the server. It collects the last stores. */
void release_mapped_files(void);
