#include "files/descriptors.h"

#include <linux/fiemap.h>
#include <linux/fs.h>
#include <linux/sockios.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include "core/call-table.h"
#include "core/tracee.h"
#include "disk/disk.h"
#include "files/epoll.h"
#include "files/status.h"
#include "files/streams.h"
#include "time/clock.h"
#include "network/interfaces.h"

enum { CHANGEABLE_FLAGS = O_APPEND | O_NONBLOCK | O_DIRECT | O_NOATIME };
enum { OPENING_FLAGS = O_CLOEXEC | O_CREAT | O_EXCL | O_NOCTTY | O_TRUNC };
/* CLOSE_RANGE_CLOEXEC, which older headers lack. */
enum { RANGE_AT_EXEC = 4 };

void *create_file(const struct file_type *type, size_t size, int flags) {
  struct file *file = allocate(size);
  *file = (struct file){.type = type, .references = 1, .flags = flags & ~OPENING_FLAGS, .inode = new_inode_number()};
  return file;
}

struct file *retain_file(struct file *file) {
  file->references += 1;
  return file;
}

void release_file(struct file *file) {
  file->references -= 1;
  if (file->references > 0) return;
  remove_from_epoll_sets(file);
  if (file->type->close != NULL) file->type->close(file);
  free(file);
}

/* ---- The descriptor table ---- */

struct file *file_in(const struct process *process, int fd) {
  return fd >= 0 && fd < process->descriptor_count ? process->descriptors[fd].file : NULL;
}

struct file *file_of(int fd) { return file_in(current->process, fd); }

void *file_of_type(int fd, const struct file_type *type) {
  struct file *file = file_of(fd);
  return file != NULL && file->type == type ? file : NULL;
}

long wrong_file(int fd, int error) { return file_of(fd) == NULL ? -EBADF : -error; }

static void drop_descriptor(struct process *process, int fd) {
  struct file *file = file_in(process, fd);
  if (file == NULL) return;
  process->descriptors[fd] = (struct descriptor){0};
  release_file(file);
}

static void grow_table(struct process *process, int count) {
  process->descriptors = reallocate(process->descriptors, count * sizeof(struct descriptor));
  while (process->descriptor_count < count) process->descriptors[process->descriptor_count++] = (struct descriptor){0};
}

void set_descriptor(int fd, struct file *file, int flags) {
  struct process *process = current->process;
  if (fd >= process->descriptor_count) grow_table(process, fd + 1);
  drop_descriptor(process, fd);
  process->descriptors[fd] = (struct descriptor){file, flags & O_CLOEXEC};
}

/* The placeholder is an unconnected socket, so calls that we don't intercept, such as lseek, correctly fail. */
int add_descriptor(struct file *file, int flags) {
  long fd = INJECT(SYS_socket, AF_UNIX, SOCK_STREAM | (flags & O_CLOEXEC));
  errno = -fd;
  require(fd >= 0, "open another descriptor on this machine");
  set_descriptor(fd, file, flags);
  return fd;
}

void inherit_descriptors(struct process *child, const struct process *parent) {
  grow_table(child, parent->descriptor_count);
  for (int fd = 0; fd < child->descriptor_count; fd += 1) {
    child->descriptors[fd] = parent->descriptors[fd];
    if (file_in(child, fd) != NULL) retain_file(file_in(child, fd));
  }
}

void close_descriptors_at_exec(void) {
  struct process *process = current->process;
  for (int fd = 0; fd < process->descriptor_count; fd += 1)
    if (process->descriptors[fd].closes_at_exec) drop_descriptor(process, fd);
}

void close_all_descriptors(struct process *process) {
  for (int fd = 0; fd < process->descriptor_count; fd += 1) drop_descriptor(process, fd);
  free(process->descriptors);
  process->descriptors = NULL;
  process->descriptor_count = 0;
}

/* ---- Waiting for a file ---- */

int events_of(struct file *file, struct thread *thread, int wanted) {
  int events = file->type->events == NULL ? POLLIN | POLLOUT : file->type->events(file, thread);
  if (events & POLLIN) events |= POLLRDNORM;
  if (events & POLLOUT) events |= POLLWRNORM;
  return events & (wanted | POLLERR | POLLHUP);
}

static bool is_file_ready(struct thread *thread) {
  return events_of(thread->call.file, thread, thread->call.events) != 0;
}

long park_on_file(struct file *file, int events, enum interruption interruption) {
  struct call *call = &current->call;
  retain_file(file);
  if (call->file != NULL) release_file(call->file);
  call->file = file;
  call->events = events;
  return park(is_file_ready, interruption);
}

long block_on_file(struct file *file, int event) {
  int64_t timeout_nanos = event == POLLIN ? file->read_timeout_nanos : file->write_timeout_nanos;
  if (timeout_nanos != 0) set_timeout(timeout_nanos);
  if (file->flags & O_NONBLOCK || has_timed_out()) return -EAGAIN;
  return park_on_file(file, event, FOLLOWS_SA_RESTART);
}

/* ---- Calls ---- */

long on_close(int fd) {
  drop_descriptor(current->process, fd);
  return PASS;
}

static long set_closes_at_exec(int fd, bool closes_at_exec) {
  current->process->descriptors[fd].closes_at_exec = closes_at_exec;
  return PASS;
}

long on_close_range(unsigned first, unsigned last, int flags) {
  if (flags & ~RANGE_AT_EXEC) return -EINVAL;
  TRY(run_call());
  for (unsigned fd = first; fd <= last && fd < (unsigned)current->process->descriptor_count; fd += 1) {
    if (flags & RANGE_AT_EXEC) set_closes_at_exec(fd, true);
    else drop_descriptor(current->process, fd);
  }
  return 0;
}

/* Runs the current call, which duplicates `fd`. */
static long duplicate(int fd, int flags) {
  if (file_of(fd) == NULL) return -EBADF;
  long new_fd = run_call();
  if (new_fd >= 0 && new_fd != fd) set_descriptor(new_fd, retain_file(file_of(fd)), flags);
  return new_fd;
}

long on_dup(int fd) { return duplicate(fd, 0); }

long on_dup3(int fd, int new_fd, int flags) { return duplicate(fd, flags); }

static long set_flags(int fd, int flags) {
  struct file *file = file_of(fd);
  if (flags & O_ASYNC) return refuse(EINVAL, "fcntl with O_ASYNC");
  if ((file->flags ^ flags) & O_APPEND) TRY(INJECT(SYS_fcntl, fd, F_SETFL, flags & O_APPEND));
  file->flags = (file->flags & ~CHANGEABLE_FLAGS) | (flags & CHANGEABLE_FLAGS);
  return 0;
}

long on_fcntl(int fd, int command, long argument) {
  if (file_of(fd) == NULL) return -EBADF;
  switch (command) {
    case F_DUPFD: return duplicate(fd, 0);
    case F_DUPFD_CLOEXEC: return duplicate(fd, O_CLOEXEC);
    case F_GETFD:
    case F_ADD_SEALS:
    case F_GET_SEALS: return PASS;
    case F_SETFD: return set_closes_at_exec(fd, argument & FD_CLOEXEC);
    case F_GETFL: return file_of(fd)->flags;
    case F_SETFL: return set_flags(fd, argument);
    case F_GETPIPE_SZ:
    case F_SETPIPE_SZ: return STREAM_BYTES;
    case F_GETLK:
    case F_OFD_GETLK: return find_lock(fd, argument);
    case F_SETLK:
    case F_SETLKW: return take_lock(fd, F_SETLK, argument, command == F_SETLKW);
    case F_OFD_SETLK:
    case F_OFD_SETLKW: return take_lock(fd, F_OFD_SETLK, argument, command == F_OFD_SETLKW);
    default: return refuse(EINVAL, "fcntl with the command %d", command);
  }
}

long on_ioctl(int fd, unsigned command, address_t argument) {
  struct file *file = file_of(fd);
  if (file == NULL) return -EBADF;
  int value;
  switch (command) {
    case FIOCLEX:
    case FIONCLEX: return set_closes_at_exec(fd, command == FIOCLEX);
    case FIONBIO:
      TRY(READ(argument, value));
      return set_flags(fd, value != 0 ? file->flags | O_NONBLOCK : file->flags & ~O_NONBLOCK);
    case FIONREAD:
      if (file->type->unread_bytes == NULL) return PASS;
      value = file->type->unread_bytes(file);
      return WRITE(argument, value);
    case SIOCGIFCONF: return list_interfaces(argument);
    case SIOCGIFADDR:
    case SIOCGIFFLAGS:
    case SIOCGIFHWADDR:
    case SIOCGIFINDEX:
    case SIOCGIFMTU:
    case SIOCGIFNAME:
    case SIOCGIFNETMASK: return describe_interface(command, argument);
    /* Fail as a virtual interface would. */
    case SIOCETHTOOL: return -EOPNOTSUPP;
    /* Fail as a file system without clones, extents or attributes would. */
    case FICLONE:
    case FICLONERANGE:
    case FS_IOC_FIEMAP:
    case FS_IOC_GETFLAGS: return -EOPNOTSUPP;
    /* These share the terminal ioctls' type, so the default case wouldn't report them. */
    case FIOASYNC: return refuse(ENOTTY, "ioctl with FIOASYNC");
    case SIOCOUTQ: return refuse(ENOTTY, "ioctl with SIOCOUTQ");
    default:
      /* The server has no terminal. */
      if (_IOC_TYPE(command) == _IOC_TYPE(TCGETS)) return -ENOTTY;
      return refuse(ENOTTY, "ioctl with the command %#x", command);
  }
}
