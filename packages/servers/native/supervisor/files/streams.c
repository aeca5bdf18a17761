#include "files/streams.h"

#include <sys/socket.h>

#include "core/tracee.h"

size_t unread_bytes_of(struct file *file) {
  struct stream *stream = (struct stream *)file;
  return stream->end - stream->start;
}

void add_input(struct stream *stream, const void *bytes, size_t length) {
  size_t unread = unread_bytes_of(&stream->file);
  if (stream->start > 0) memmove(stream->input, stream->input + stream->start, unread);
  stream->input = reallocate(stream->input, unread + length);
  memcpy(stream->input + unread, bytes, length);
  stream->start = 0;
  stream->end = unread + length;
  stream->file.input_edges += 1;
}

void end_input(struct stream *stream) {
  stream->has_input_ended = true;
  stream->file.input_edges += 1;
  stream->file.output_edges += 1;
}

void end_output(struct stream *stream) {
  stream->has_output_ended = true;
  stream->file.output_edges += 1;
  if (stream->peer != NULL) end_input(stream->peer);
}

/* A write of at most PIPE_BUF bytes is never split. */
bool has_room(const struct stream *stream) {
  return stream->peer == NULL || unread_bytes_of(&stream->peer->file) + PIPE_BUF <= STREAM_BYTES;
}

void join_streams(struct stream *first, struct stream *second) {
  first->peer = second;
  second->peer = first;
}

long add_stream_pair(struct stream *first, struct stream *second, address_t fds, int flags) {
  join_streams(first, second);
  int pair[2];
  pair[0] = add_descriptor(&first->file, flags);
  pair[1] = add_descriptor(&second->file, flags);
  return WRITE(fds, pair);
}

long read_stream(struct file *file, void *bytes, size_t length, int flags) {
  struct stream *stream = (struct stream *)file;
  size_t count = MIN(length, unread_bytes_of(file));
  if (count == 0) return stream->has_input_ended ? 0 : -EAGAIN;
  memcpy(bytes, stream->input + stream->start, count);
  if (stream->peer != NULL && !has_room(stream->peer)) stream->peer->file.output_edges += 1;
  if (!(flags & MSG_PEEK)) stream->start += count;
  return count;
}

long write_stream(struct file *file, const void *bytes, size_t length) {
  struct stream *stream = (struct stream *)file;
  if (stream->has_output_ended || stream->peer == NULL) return -EPIPE;
  if (!has_room(stream)) return -EAGAIN;
  size_t count = MIN(length, STREAM_BYTES - unread_bytes_of(&stream->peer->file));
  add_input(stream->peer, bytes, count);
  return count;
}

void close_stream(struct file *file) {
  struct stream *stream = (struct stream *)file;
  end_output(stream);
  if (stream->peer != NULL) stream->peer->peer = NULL;
  free(stream->input);
}

static int events_of_pipe(struct file *file, struct thread *thread) {
  struct stream *stream = (struct stream *)file;
  bool is_alone = stream->peer == NULL;
  if ((file->flags & O_ACCMODE) == O_WRONLY) return (has_room(stream) ? POLLOUT : 0) | (is_alone ? POLLERR : 0);
  return (unread_bytes_of(file) > 0 ? POLLIN : 0) | (is_alone ? POLLHUP : 0);
}

const struct file_type PIPE = {
  .mode = S_IFIFO,
  .read = read_stream,
  .write = write_stream,
  .events = events_of_pipe,
  .unread_bytes = unread_bytes_of,
  .close = close_stream,
};

long on_pipe2(address_t fds, int flags) {
  if (flags & ~(O_CLOEXEC | O_NONBLOCK)) return -EINVAL;
  struct stream *reading = create_file(&PIPE, sizeof *reading, O_RDONLY | flags);
  struct stream *writing = create_file(&PIPE, sizeof *writing, O_WRONLY | flags);
  return add_stream_pair(reading, writing, fds, flags);
}
