/*
 * Open files and their descriptors. Files on disk are real. All others, such as sockets and pipes, exist only in the
 * supervisor, which therefore knows without a stop which thread can go on. In the kernel, a placeholder takes up the
 * number of each such descriptor.
 */
#pragma once

#include <poll.h>

#include "tasks/threads.h"

enum { MAX_DESCRIPTORS = 65536 };

/* Each function is optional. */
struct file_type {
  /* The type that stat shows. */
  mode_t mode;
  /* These two never wait. They return a number of bytes, or an error such as -EAGAIN. `flags` are those of recv. */
  long (*read)(struct file *file, void *bytes, size_t length, int flags);
  long (*write)(struct file *file, const void *bytes, size_t length);
  /* Returns the events that poll reports to this thread. Without it, the file is always ready. */
  int (*events)(struct file *file, struct thread *thread);
  size_t (*unread_bytes)(struct file *file);
  void (*close)(struct file *file);
};

/* An open file description. The struct of each type starts with it. */
struct file {
  const struct file_type *type;
  int references;
  /* As from F_GETFL. */
  int flags;
  /* The inode number that the server sees, unless the file is on disk. */
  ino_t inode;
  /* These count the occasions on which the kernel would wake a reader or a writer, for EPOLLET. */
  uint64_t input_edges, output_edges;
  /* 0 means none. */
  int64_t read_timeout_nanos, write_timeout_nanos;
};

struct descriptor {
  struct file *file;
  bool closes_at_exec;
};

/* Returns a zeroed struct of this size, with one reference. */
void *create_file(const struct file_type *type, size_t size, int flags);
struct file *retain_file(struct file *file);
void release_file(struct file *file);

/* These return NULL if there is no such file. */
struct file *file_in(const struct process *process, int fd);
struct file *file_of(int fd);
void *file_of_type(int fd, const struct file_type *type);

/* Returns -EBADF if the descriptor is not open, and otherwise the negated error. */
long wrong_file(int fd, int error);

/* Takes note of a descriptor that the kernel has opened. It takes over a reference. Of the flags, O_CLOEXEC counts. */
void set_descriptor(int fd, struct file *file, int flags);

/* Does so for a new placeholder, and returns its number. */
int add_descriptor(struct file *file, int flags);

void inherit_descriptors(struct process *child, const struct process *parent);
void close_descriptors_at_exec(void);
void close_all_descriptors(struct process *process);

/* Returns those of the wanted events that the file has. Errors and hangups are always wanted. */
int events_of(struct file *file, struct thread *thread, int wanted);

/* Parks the current thread until the file has one of the events. */
long park_on_file(struct file *file, int events, enum interruption interruption);

/* Likewise for POLLIN or POLLOUT, but returns -EAGAIN if the file does not block or its timeout has passed. */
long block_on_file(struct file *file, int event);

long on_close(int fd);
long on_close_range(unsigned first, unsigned last, int flags);
long on_dup(int fd);
long on_dup3(int fd, int new_fd, int flags);
long on_fcntl(int fd, int command, long argument);
long on_ioctl(int fd, unsigned command, address_t argument);
