/*
 * Tracks the changes under /data that aren't durable yet. The real files play the role of the page cache, so they
 * contain every change, even after a kill. The journal stores what is needed to undo them on power loss.
 *
 * A sync covers the changes made before it started, and makes them durable when it finishes. `entry-journal.ts` has the
 * same rules for Node.js processes.
 *
 * - Syncing a file covers its contents, its length and its names.
 * - A data sync only covers the file's first name, unless the file has a new length.
 * - Syncing a directory covers its own name and its entries.
 * - An entry change needs the earlier ones to the same file or name, and to the directories above and below it.
 * - sync and syncfs cover everything.
 *
 * Permissions aren't tracked. Stores to shared mappings are detected by disk/mapped-files.h.
 */
#pragma once

#include <ftw.h>

#include "files/paths.h"

/* A file with unsynced changes. The supervisor holds its own descriptor, which survives renames. */
struct dirty_file {
  struct dirty_file *next;
  ino_t inode;
  int fd;
  int references;
};

struct dirty_file *retain_dirty_file(struct dirty_file *file);
void release_dirty_file(struct dirty_file *file);

/* A copy of a byte range in a file. */
struct extent {
  off_t offset;
  size_t length;
  char *bytes;
};

struct change {
  enum change_kind { CHANGE_WRITE, CHANGE_RESIZE, CHANGE_ENTRY } kind;
  uint64_t number;
  ino_t inode;

  /* For writes and resizes. `length` is the number of bytes written, or the file's new length. */
  struct dirty_file *file;
  off_t length, old_length;
  struct extent overwritten;

  /* For entry changes: the real paths. `from` is NULL for a creation, and `to` is NULL for a removal. */
  char *from, *to;
  ino_t from_directory, to_directory;
  /* Whether the entry is the file's first name, as opposed to a later hard link. */
  bool is_first_name;
  /* The mode of the removed or replaced entry, or 0. Removed files are backed up. */
  mode_t removed_mode;
  ino_t removed_inode;
  /* Only used during `make_durable`. */
  bool is_covered;
};

/* The unsynced changes, oldest first. */
extern struct change *changes;
extern size_t change_count;

#define MAX_OFFSET INT64_MAX

/* The page size is fixed, so that a seed loses the same data on every architecture. */
enum { PAGE_BYTES = 4096 };

/* Call these before the change. `real` is the path to a regular file in AREA_DATA. */
void journal_write(const char *real, ino_t inode, off_t offset, size_t length);
void journal_resize(const char *real, ino_t inode, off_t length);

/* Call this after the change. It drops the journal entry if the change failed, and returns `result`. */
long confirm_change(long result);

/* Journals a write that has already happened, making a copy of the overwritten bytes. */
void journal_store(const char *real, ino_t inode, struct extent overwritten);

/* Call this after creating an entry. Like the next two functions, it only journals paths in AREA_DATA. */
void journal_creation(const struct path *path);

/* These make the change themselves and return the system call's result. */
long unlink_with_journal(const struct path *path, int flags);
long rename_with_journal(const struct path *from, const struct path *to);

/* A DATA_SYNC is what fdatasync, O_DSYNC and msync ask for. */
enum sync_kind { FULL_SYNC, DATA_SYNC };

/* Returns what a sync starting now would cover. `status` identifies its target, or is NULL for everything. */
struct sync_scope scope_of_sync(const struct stat *status, enum sync_kind kind);
void make_durable(struct sync_scope scope);

/* Reopens dirty files for writing. They are normally read-only, as Linux won't run a file that is open for writing. */
void open_dirty_files_for_writing(void);

/* Returns the number of hard links that the journal has to a file. */
int count_backups(ino_t inode);

/* Treats all changes as durable. */
void clear_journal(void);

/* Returns the length of the file behind one of the server's descriptors. */
off_t read_length(int fd);

/* Finds where a file's data ends, to skip the large hole at the end of a preallocated log. */
off_t find_end_of_data(int fd, off_t offset);

/* Reads a byte range, stopping at the end of the file. The caller must free the bytes. */
struct extent read_extent(int fd, off_t offset, off_t end);

/* Returns a real path's name relative to /data. That directory's own name is "/data", and NULL gives "". */
const char *data_name(const char *real);

/* Calls `visit` for every entry in /data, as nftw does, and in no particular order. */
void visit_data_files(int (*visit)(const char *real, const struct stat *status, int type, struct FTW *place));

/* Returns the real path of the hard link that backs up a removed file, in a static buffer. */
const char *backup_path(uint64_t change_number);

/* Returns the /proc path for one of the supervisor's descriptors, in a static buffer. */
const char *own_descriptor_path(int fd);

/* Opens a file regardless of its mode, since a server can write to a file that it created as read-only. */
int open_despite_mode(const char *real, int access);
