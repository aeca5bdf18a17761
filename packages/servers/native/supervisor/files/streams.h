/* Byte streams inside the supervisor, used for pipes and sockets. */
#pragma once

#include "files/descriptors.h"

/* A writer waits while its peer has this many unread bytes. */
enum { STREAM_BYTES = 1 << 18 };

/* One end of a stream. */
struct stream {
  struct file file;
  /* NULL if the other end has closed, or is outside the server. */
  struct stream *peer;
  /* The unread bytes are those from `start` to `end`. */
  char *input;
  size_t start, end;
  bool has_input_ended, has_output_ended;
};

extern const struct file_type PIPE;

void add_input(struct stream *stream, const void *bytes, size_t length);
void end_input(struct stream *stream);
void end_output(struct stream *stream);
bool has_room(const struct stream *stream);
void join_streams(struct stream *first, struct stream *second);

/* Connects two new streams and writes their descriptors to an array in the server's memory. */
long add_stream_pair(struct stream *first, struct stream *second, address_t fds, int flags);

/* Operations for `struct file_type`. */
long read_stream(struct file *file, void *bytes, size_t length, int flags);
long write_stream(struct file *file, const void *bytes, size_t length);
size_t unread_bytes_of(struct file *file);
void close_stream(struct file *file);

long on_pipe2(address_t fds, int flags);
