/*
 * The changes below /data that are not durable yet. The real files are the page cache: they have all changes, also
 * after a kill. The journal has what a power loss needs to undo them.
 *
 * A sync covers changes from before its start, and makes them durable at its end. Changes of names become durable in
 * order, as on ext4 and XFS.
 *
 * - A sync of a file covers its bytes and its length, and all names up to the last change of its own.
 * - A sync of a directory covers all names.
 * - sync and syncfs cover everything.
 *
 * It leaves out permissions. disk/mapped-files.h finds the stores into shared mappings.
 */
#pragma once

#include "files/paths.h"

/* A file with unsynced changes. Its descriptor belongs to the supervisor, and stays valid if its names change. */
struct dirty_file {
  struct dirty_file *next;
  ino_t inode;
  int fd;
  size_t change_count;
};

/* A copy of a part of a file. */
struct extent {
  off_t offset;
  size_t length;
  char *bytes;
};

struct change {
  enum change_kind { CHANGE_WRITE, CHANGE_RESIZE, CHANGE_ENTRY } kind;
  uint64_t number;
  ino_t inode;

  /* Of a write or a resize. `length` is that of the write, or the new one of the file. */
  struct dirty_file *file;
  off_t length, old_length;
  struct extent overwritten;

  /* The real paths of an entry. `from` is NULL for a creation, and `to` for a removal. */
  char *from, *to;
  /* The mode of the file or directory that it has removed or replaced, or 0. Such a file has a backup. */
  mode_t removed_mode;
  ino_t removed_inode;
};

/* Oldest first. */
extern struct change *changes;
extern size_t change_count;

#define MAX_OFFSET INT64_MAX

/* Call these before the change. `real` is a path of a regular file in AREA_DATA. */
void journal_write(const char *real, ino_t inode, off_t offset, size_t length);
void journal_resize(const char *real, ino_t inode, off_t length);

/* Call this after it, with the result of its call, which it returns. A failed change leaves the journal. */
long confirm_change(long result);

/* Adds a write that has happened already. It copies the bytes. */
void journal_store(const char *real, ino_t inode, struct extent overwritten);

/* Call this after the creation. It ignores other areas than AREA_DATA, as do the next two. */
void journal_creation(const struct path *path);

/* These make the change themselves, and return the result of its call. */
long unlink_with_journal(const struct path *path, int flags);
long rename_with_journal(const struct path *from, const struct path *to);

/* Returns what a sync covers that starts now. `status` is that of its file or directory, or NULL for everything. */
struct sync_scope scope_of_sync(const struct stat *status);
void make_durable(struct sync_scope scope);

/* Until this, their descriptors are read-only, because Linux does not run a file that is open for writing. */
void open_dirty_files_for_writing(void);

/* Returns the number of hard links that the journal has to a file. */
int count_backups(ino_t inode);

/* Takes all changes for durable. */
void clear_journal(void);

/* The result is shorter at the end of the file. The caller frees its bytes. */
struct extent read_extent(int fd, off_t offset, off_t end);

/* Returns the real path of the hard link that keeps a removed file, in a buffer that its next use overwrites. */
const char *backup_path(uint64_t change_number);

/* Likewise for a descriptor of the supervisor. */
const char *own_descriptor_path(int fd);

/* A server may write to a file that it has created without the permission to. */
int open_despite_mode(const char *real, int access);
