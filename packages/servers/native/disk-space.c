/*
 * Notices that the real disk is full. A server would pass that on to its clients like any other error, and the run
 * would then depend on the machine. The functions of libc that take up space are wrapped, and work as before.
 */
#include "lockstep.h"

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

static void note_error(int error) {
  if (shared != NULL && (error == ENOSPC || error == EDQUOT)) shared->is_disk_full = true;
}

/* A write that fills the disk succeeds, with fewer bytes. */
static void note_count(int fd, ssize_t count, const struct iovec *parts, int part_count) {
  if (count < 0) return note_error(errno);
  for (int i = 0; i < part_count; i += 1) count -= parts[i].iov_len;
  struct stat status;
  if (shared != NULL && count < 0 && fstat(fd, &status) == 0 && S_ISREG(status.st_mode)) note_error(ENOSPC);
}

/* The wrapper has another name in C, because the headers of some systems define these functions inline. */
#define WRAPPER(type, name, parameters)                                                     \
  __attribute__((visibility("default"))) type wrap_##name parameters __asm__(#name);        \
  type wrap_##name parameters

#define WRAP(type, name, parameters, arguments, check) \
  WRAPPER(type, name, parameters) {                    \
    type result = REAL(name) arguments;                \
    check;                                             \
    return result;                                     \
  }

#define IF_FAILED if (result < 0) note_error(errno)
#define IF_SHORT note_count(fd, result, &(struct iovec){.iov_len = length}, 1)
#define IF_SHORT_VECTOR note_count(fd, result, parts, count)

WRAP(ssize_t, write, (int fd, const void *bytes, size_t length), (fd, bytes, length), IF_SHORT)
WRAP(ssize_t, pwrite, (int fd, const void *bytes, size_t length, off_t at), (fd, bytes, length, at), IF_SHORT)
WRAP(ssize_t, pwrite64, (int fd, const void *bytes, size_t length, off64_t at), (fd, bytes, length, at), IF_SHORT)
WRAP(ssize_t, writev, (int fd, const struct iovec *parts, int count), (fd, parts, count), IF_SHORT_VECTOR)
WRAP(ssize_t, pwritev, (int fd, const struct iovec *parts, int count, off_t at), (fd, parts, count, at),
     IF_SHORT_VECTOR)
WRAP(ssize_t, pwritev64, (int fd, const struct iovec *parts, int count, off64_t at), (fd, parts, count, at),
     IF_SHORT_VECTOR)
WRAP(int, posix_fallocate, (int fd, off_t at, off_t length), (fd, at, length), note_error(result))
WRAP(int, posix_fallocate64, (int fd, off64_t at, off64_t length), (fd, at, length), note_error(result))
WRAP(int, ftruncate, (int fd, off_t length), (fd, length), IF_FAILED)
WRAP(int, ftruncate64, (int fd, off64_t length), (fd, length), IF_FAILED)
WRAP(int, mkdir, (const char *path, mode_t mode), (path, mode), IF_FAILED)
WRAP(int, link, (const char *from, const char *to), (from, to), IF_FAILED)
WRAP(int, symlink, (const char *from, const char *to), (from, to), IF_FAILED)
WRAP(int, rename, (const char *from, const char *to), (from, to), IF_FAILED)

/* Streams make their system calls inside of libc, where no library can replace them. */
WRAP(size_t, fwrite, (const void *items, size_t size, size_t count, FILE *file), (items, size, count, file),
     if (size > 0 && result < count) note_error(errno))
WRAP(int, fflush, (FILE *file), (file), IF_FAILED)
WRAP(int, fclose, (FILE *file), (file), IF_FAILED)

FILE *open_stream(const char *path, const char *mode) {
  FILE *file = REAL(fopen64)(path, mode);
  if (file == NULL) note_error(errno);
  return file;
}

#define WRAP_OPEN(name)                                                                         \
  WRAPPER(int, name, (const char *path, int flags, ...)) {                                      \
    va_list list;                                                                               \
    va_start(list, flags);                                                                      \
    mode_t mode = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(list, int) : 0;  \
    va_end(list);                                                                               \
    int result = open_file(path, flags, mode);                                                  \
    IF_FAILED;                                                                                  \
    return result;                                                                              \
  }

WRAP_OPEN(open)
WRAP_OPEN(open64)
