/* Handles writes, syncs and locks on real files. Syncs take virtual time and never reach the real disk. */
#pragma once

#include "files/paths.h"

struct disk_file {
  struct file file;
  enum area area;
  /* The real file's status when it was opened. */
  struct stat status;
  /* Whether a sync of the same file has failed, and this open file hasn't reported that yet. */
  bool has_sync_error;
  /* The entries of a directory that is being read. */
  char *listing;
  size_t listing_length;
};

extern const struct file_type DISK_FILE;

/* The duration of a sync that starts in this request. */
extern int64_t sync_nanos;
/* What that sync saves. */
extern enum sync_rules sync_rules;

/* A special offset that means "write at the file's current position". */
enum { AT_POSITION = -1 };

/* Passes the current call, a read, on to the kernel, unless a fault makes it fail. */
long read_from_disk(int fd);

/* Runs the current call, which writes `length` bytes to a real file. */
long write_to_disk(int fd, size_t length, off_t offset);

/* A pending resize that has been added to the journal. */
struct resize {
  ino_t inode;
  off_t length;
};

#define NO_RESIZE ((struct resize){0})

/* Call these before and after resizing an existing file. `end_resize` returns `result`. */
struct resize begin_resize(const struct path *path, off_t length);
long end_resize(struct resize resize, long result);

/* Call this before the server maps the descriptor with MAP_SHARED. */
void note_shared_mapping(int fd);

/* These implement fcntl's lock commands. `command` must be the non-blocking variant. */
long find_lock(int fd, address_t lock);
long take_lock(int fd, int command, address_t lock, bool waits);

long on_ftruncate(int fd, off_t length);
long on_fallocate(int fd, int mode, off_t offset, off_t length);
long on_fsync(int fd);
long on_fdatasync(int fd);
long on_sync(void);
long on_msync(address_t address, size_t length, int flags);
long on_flock(int fd, int operation);
