/*
 * Open files and their descriptors. Files on disk are real. All others, such as sockets and pipes, exist only in the
 * supervisor, so it knows which threads can run without asking the kernel. A placeholder reserves each such
 * descriptor's number in the kernel.
 */
#pragma once

#include <poll.h>

#include "tasks/threads.h"

enum { MAX_DESCRIPTORS = 65536 };

/* The operations for one type of file. All functions are optional. */
struct file_type {
  /* The file type reported by stat. */
  mode_t mode;
  /* These two never block. They return a byte count or an error such as -EAGAIN. `flags` is as for recv. */
  long (*read)(struct file *file, void *bytes, size_t length, int flags);
  long (*write)(struct file *file, const void *bytes, size_t length);
  /* Returns the events that poll reports to this thread. If omitted, the file is always ready. */
  int (*events)(struct file *file, struct thread *thread);
  size_t (*unread_bytes)(struct file *file);
  void (*close)(struct file *file);
};

/* An open file description. It is the first member of each file type's struct. */
struct file {
  const struct file_type *type;
  int references;
  /* The flags returned by F_GETFL. */
  int flags;
  /* The inode number that the server sees, unless the file is on disk. */
  ino_t inode;
  /* How many times the kernel would have woken a reader or a writer. Used for EPOLLET. */
  uint64_t input_edges, output_edges;
  /* 0 means no timeout. */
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

/* Registers a descriptor opened by the kernel, taking ownership of one reference. Only O_CLOEXEC is used. */
void set_descriptor(int fd, struct file *file, int flags);

/* Opens and registers a placeholder descriptor, and returns its number. */
int add_descriptor(struct file *file, int flags);

void inherit_descriptors(struct process *child, const struct process *parent);
void close_descriptors_at_exec(void);
void close_all_descriptors(struct process *process);

/* Returns which of the wanted events are ready. Errors and hangups are always included. */
int events_of(struct file *file, struct thread *thread, int wanted);

/* Parks the current thread until one of the events is ready. */
long park_on_file(struct file *file, int events, enum interruption interruption);

/* Parks until POLLIN or POLLOUT, but returns -EAGAIN if the file is non-blocking or has timed out. */
long block_on_file(struct file *file, int event);

long on_close(int fd);
long on_close_range(unsigned first, unsigned last, int flags);
long on_dup(int fd);
long on_dup3(int fd, int new_fd, int flags);
long on_fcntl(int fd, int command, long argument);
long on_ioctl(int fd, unsigned command, address_t argument);
