#include "files/transfers.h"

#include <sys/socket.h>
#include <sys/uio.h>

#include "core/call-table.h"
#include "core/tracee.h"
#include "disk/disk.h"
#include "files/paths.h"
#include "network/sockets.h"
#include "network/udp.h"
#include "tasks/signals.h"

/* The kernel may shorten writes that are longer than this. */
enum { MAX_WRITE_BYTES = 1 << 30 };

/* The server's buffers for the current call. */
static struct iovec buffers[IOV_MAX];
static size_t buffer_count, total_length;

static char chunk[1 << 20] __attribute__((aligned(16)));

static void use_buffer(address_t buffer, size_t length) {
  buffers[0] = (struct iovec){(void *)buffer, length};
  buffer_count = 1;
  total_length = length;
}

static long use_buffers(address_t parts, size_t count) {
  if (count > IOV_MAX) return -EINVAL;
  TRY(read_memory(parts, buffers, count * sizeof *buffers));
  buffer_count = count;
  total_length = 0;
  for (size_t i = 0; i < count; i += 1) total_length += buffers[i].iov_len;
  return 0;
}

static void skip_bytes(size_t length) {
  total_length -= length;
  for (size_t i = 0; i < buffer_count && length > 0; i += 1) {
    size_t count = MIN(length, buffers[i].iov_len);
    buffers[i] = (struct iovec){(char *)buffers[i].iov_base + count, buffers[i].iov_len - count};
    length -= count;
  }
}

/* Copies the start of the buffers to `chunk`. Returns the number of bytes, or an error. */
static long gather(void) {
  long length = process_vm_readv(current->tid, &(struct iovec){chunk, sizeof chunk}, 1, buffers, buffer_count, 0);
  return length < 0 ? -EFAULT : length;
}

/* Copies `chunk` to the buffers. */
static long scatter(long count) {
  struct iovec local = {chunk, count};
  return process_vm_writev(current->tid, &local, 1, buffers, buffer_count, 0) == count ? count : -EFAULT;
}

static long read_chunk(struct file *file, int flags) {
  long count = file->type->read(file, chunk, MIN(total_length, sizeof chunk), flags);
  return count <= 0 ? count : scatter(count);
}

static long send_chunk(struct file *file, size_t length, int flags) {
  long count = file->type->write(file, chunk, length);
  if (count == -EPIPE && !(flags & MSG_NOSIGNAL)) signal_thread(current, SIGPIPE);
  return count;
}

static long write_chunk(struct file *file, int flags) {
  long length = gather();
  return length < 0 ? length : send_chunk(file, length, flags);
}

/* Reads (POLLIN) or writes (POLLOUT). With MSG_WAITALL, continues until the buffers are exhausted. */
static long transfer(struct file *file, int event, int flags) {
  size_t *progress = &current->call.progress;
  long count = 0;
  for (skip_bytes(*progress); total_length > 0; skip_bytes(count)) {
    count = event == POLLIN ? read_chunk(file, flags) : write_chunk(file, flags);
    if (count <= 0) break;
    *progress += count;
    if (!(flags & MSG_WAITALL) || flags & MSG_PEEK) break;
  }
  if (count == -EAGAIN && !(flags & MSG_DONTWAIT)) count = block_on_file(file, event);
  return count == PARK || *progress == 0 ? count : (long)*progress;
}

/* Receives a datagram and returns its full length, which may exceed the buffer size. */
static long receive_from(struct file *file, int flags) {
  long length = read_datagram(file, chunk, sizeof chunk, flags);
  if (length == -EAGAIN && !(flags & MSG_DONTWAIT)) return block_on_file(file, POLLIN);
  TRY(length);
  TRY(scatter(MIN((size_t)length, total_length)));
  return length;
}

static long without_excess(long length, int flags) {
  return length < 0 || flags & MSG_TRUNC ? length : (long)MIN((size_t)length, total_length);
}

static long send_to(struct file *file, int flags, const struct msghdr *header) {
  if (flags & MSG_MORE) return refuse(EOPNOTSUPP, "%s with MSG_MORE for UDP", name_of_call(current->call.number));
  if (total_length <= MAX_DATAGRAM_BYTES && gather() != (long)total_length) return -EFAULT;
  return write_datagram(file, chunk, total_length, header);
}

/* A short write means that the real disk is full, unless barksim asked for it or the buffers are only partly mapped. */
static long write_buffers_to_disk(int fd, off_t offset) {
  long count = write_to_disk(fd, total_length, offset);
  if (count < 0 || (size_t)count >= MIN(total_length, MAX_WRITE_BYTES)) return count;
  if (current->call.decision.max_bytes != 0) return count;
  for (long length; total_length > 0; skip_bytes(length))
    if ((length = gather()) <= 0) return count;
  return check_space(-ENOSPC);
}

/* A parked call keeps its file, even if another thread closes the descriptor. */
static struct file *file_of_call(int fd) { return current->call.file != NULL ? current->call.file : file_of(fd); }

static long read_file(int fd, int flags) {
  struct file *file = file_of_call(fd);
  if (file == NULL || (file->flags & O_ACCMODE) == O_WRONLY) return -EBADF;
  if (file->type == &DISK_FILE) return read_from_disk(fd);
  if (is_udp(file) && total_length > 0) return without_excess(receive_from(file, flags), flags);
  return file->type->read == NULL ? -EINVAL : transfer(file, POLLIN, flags);
}

static long write_file(int fd, int flags) {
  struct file *file = file_of_call(fd);
  if (file == NULL || (file->flags & O_ACCMODE) == O_RDONLY) return -EBADF;
  if (file->type == &DISK_FILE) return write_buffers_to_disk(fd, AT_POSITION);
  if (is_udp(file)) return send_to(file, flags, &(struct msghdr){0});
  return file->type->write == NULL ? -EINVAL : transfer(file, POLLOUT, flags | MSG_WAITALL);
}

static long check_socket(int fd, int flags) {
  struct file *file = file_of_call(fd);
  if (file == NULL || file->type->mode != S_IFSOCK) return wrong_file(fd, ENOTSOCK);
  if (!(flags & (MSG_OOB | MSG_FASTOPEN | MSG_ERRQUEUE))) return 0;
  return refuse(EOPNOTSUPP, "%s with the flags %#x", name_of_call(current->call.number), flags);
}

long on_read(int fd, address_t buffer, size_t length) {
  use_buffer(buffer, length);
  return read_file(fd, 0);
}

long on_readv(int fd, address_t parts, int count) {
  TRY(use_buffers(parts, count));
  return read_file(fd, 0);
}

long on_recvfrom(int fd, address_t buffer, size_t length, int flags, address_t sender, address_t sender_length) {
  TRY(check_socket(fd, flags));
  use_buffer(buffer, length);
  /* Unlike read, recvfrom consumes a datagram even with an empty buffer. */
  struct file *file = file_of_call(fd);
  long count = is_udp(file) ? without_excess(receive_from(file, flags), flags) : read_file(fd, flags);
  if (count >= 0) TRY(write_sender(fd, sender, sender_length));
  return count;
}

long on_recvmsg(int fd, address_t message, int flags) {
  struct msghdr header;
  TRY(check_socket(fd, flags));
  TRY(READ(message, header));
  TRY(use_buffers((address_t)header.msg_iov, header.msg_iovlen));
  bool is_datagram = is_udp(file_of_call(fd));
  long count = is_datagram ? receive_from(file_of_call(fd), flags) : read_file(fd, flags);
  TRY(count);
  size_t control_capacity = header.msg_controllen;
  header.msg_controllen = 0;
  header.msg_flags = is_datagram && (size_t)count > total_length ? MSG_TRUNC : 0;
  if (is_datagram) TRY(write_control_messages(file_of_call(fd), &header, control_capacity));
  TRY(WRITE(message, header));
  TRY(write_sender(fd, (address_t)header.msg_name, message + offsetof(struct msghdr, msg_namelen)));
  return is_datagram ? without_excess(count, flags) : count;
}

long on_write(int fd, address_t buffer, size_t length) {
  use_buffer(buffer, length);
  return write_file(fd, 0);
}

long on_writev(int fd, address_t parts, int count) {
  TRY(use_buffers(parts, count));
  return write_file(fd, 0);
}

long on_pwrite64(int fd, address_t buffer, size_t length, off_t offset) {
  use_buffer(buffer, length);
  return offset < 0 ? -EINVAL : write_buffers_to_disk(fd, offset);
}

long on_pwritev(int fd, address_t parts, int count, off_t offset) {
  TRY(use_buffers(parts, count));
  return offset < 0 ? -EINVAL : write_buffers_to_disk(fd, offset);
}

/* Sends the buffers. Stream sockets ignore the destination address. */
static long send_buffers(int fd, int flags, const struct msghdr *header) {
  struct file *file = file_of_call(fd);
  if (is_udp(file)) return send_to(file, flags, header);
  return header->msg_controllen == 0 ? write_file(fd, flags) : refuse(ENOSYS, "sendmsg with ancillary data");
}

long on_sendto(int fd, address_t buffer, size_t length, int flags, address_t target, unsigned target_length) {
  TRY(check_socket(fd, flags));
  use_buffer(buffer, length);
  return send_buffers(fd, flags, &(struct msghdr){(void *)target, target_length});
}

long on_sendmsg(int fd, address_t message, int flags) {
  struct msghdr header;
  TRY(check_socket(fd, flags));
  TRY(READ(message, header));
  if (header.msg_namelen == 0) header.msg_name = NULL;
  TRY(use_buffers((address_t)header.msg_iov, header.msg_iovlen));
  return send_buffers(fd, flags, &header);
}

/* Calls `move` for each message. Returns how many succeeded, or the error if the first one fails. */
static long move_datagrams(long (*move)(int, address_t, int), int fd, address_t messages, unsigned count, int flags) {
  TRY(check_socket(fd, flags));
  if (!is_udp(file_of_call(fd))) return refuse(ENOSYS, "%s without UDP", name_of_call(current->call.number));
  size_t *done = &current->call.progress;
  for (; *done < MIN(count, IOV_MAX); *done += 1) {
    address_t message = messages + *done * sizeof(struct mmsghdr);
    long length = move(fd, message, *done > 0 && flags & MSG_WAITFORONE ? flags | MSG_DONTWAIT : flags);
    if (length < 0) return length == PARK || *done == 0 ? length : (long)*done;
    TRY(WRITE(message + offsetof(struct mmsghdr, msg_len), (unsigned){length}));
  }
  return *done;
}

long on_recvmmsg(int fd, address_t messages, unsigned count, int flags, address_t timeout) {
  if (timeout != 0) return refuse(ENOSYS, "recvmmsg with a timeout");
  return move_datagrams(on_recvmsg, fd, messages, count, flags);
}

long on_sendmmsg(int fd, address_t messages, unsigned count, int flags) {
  return move_datagrams(on_sendmsg, fd, messages, count, flags);
}

static long read_chunk_from_disk(int fd, off_t offset, size_t length) {
  int own = result_of(open(real_descriptor_path(fd), O_RDONLY | O_CLOEXEC));
  TRY(own);
  long count = result_of(pread(own, chunk, MIN(length, sizeof chunk), offset));
  close(own);
  return count;
}

/* Sends one chunk and advances `*offset`, or the source's file position if `offset` is null. */
static long send_chunk_from_disk(struct file *target, int source, address_t offset, size_t length) {
  off_t start;
  if (offset == 0) start = INJECT(SYS_lseek, source, 0, SEEK_CUR);
  else TRY(READ(offset, start));
  long count = read_chunk_from_disk(source, start, length);
  if (count > 0) count = send_chunk(target, count, 0);
  TRY(count);
  off_t end = start + count;
  TRY(offset == 0 ? INJECT(SYS_lseek, source, end, SEEK_SET) : WRITE(offset, end));
  return count;
}

/* As on old kernels, the target must be a socket. */
long on_sendfile(int fd, int source, address_t offset, size_t length) {
  if (check_socket(fd, 0) < 0) return wrong_file(fd, EINVAL);
  if (file_of_type(source, &DISK_FILE) == NULL) return wrong_file(source, EINVAL);
  size_t *progress = &current->call.progress;
  long count;
  while ((count = send_chunk_from_disk(file_of_call(fd), source, offset, length - *progress)) > 0) *progress += count;
  if (count == -EAGAIN) count = block_on_file(file_of_call(fd), POLLOUT);
  return count == PARK || *progress == 0 ? count : (long)*progress;
}
