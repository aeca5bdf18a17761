/* Real files: their writes, syncs and locks. A sync takes virtual time, and never reaches the real disk. */
#pragma once

#include "files/paths.h"

struct disk_file {
  struct file file;
  enum area area;
  /* The real status at the time of the open. */
  struct stat status;
  /* The entries of a directory that is being read. */
  char *listing;
  size_t listing_length;
};

extern const struct file_type DISK_FILE;

/* The duration of a sync that starts in this request. */
extern int64_t sync_nanos;
/* Whether such a sync makes nothing durable. */
extern bool sync_lies;

/* Stands for an offset where a write goes to the position of its file. */
enum { AT_POSITION = -1 };

/* Makes the current call, which writes this many bytes. */
long write_to_disk(int fd, size_t length, off_t offset);

/* A new length that the journal has. */
struct resize {
  ino_t inode;
  off_t length;
};

#define NO_RESIZE ((struct resize){0})

/* Call these before and after an existing path gets a new length. The second returns the result of that call. */
struct resize begin_resize(const struct path *path, off_t length);
long end_resize(struct resize resize, long result);

/* Call this before the server maps the descriptor with MAP_SHARED. */
void note_shared_mapping(int fd);

/* These carry out the commands of fcntl for locks. `command` is one that does not wait. */
long find_lock(int fd, address_t lock);
long take_lock(int fd, int command, address_t lock, bool waits);

long on_ftruncate(int fd, off_t length);
long on_fallocate(int fd, int mode, off_t offset, off_t length);
long on_fsync(int fd);
long on_sync(void);
long on_msync(address_t address, size_t length, int flags);
long on_flock(int fd, int operation);
