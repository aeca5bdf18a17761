#include "files/standard-streams.h"

#include "disk/disk.h"
#include "files/streams.h"

int streams_connection = -1;

/* The write end of stdin, used by barksim. Its peer is NULL once the server closes the read end. */
static struct stream input_source;

/* Emulates stdout or stderr, because the real log file's size would leak information about earlier runs. */
struct output {
  struct file file;
  int fd;
};

static long write_output(struct file *file, const void *bytes, size_t length) {
  int fd = ((struct output *)file)->fd;
  if (fd == STDOUT_FILENO && streams_connection >= 0) reply_with(RECORD_DATA, streams_connection, bytes, length);
  else if (write_all(fd, bytes, length)) reply(RECORD_PRINTS, 0);
  else check_space(-errno);
  return length;
}

static const struct file_type OUTPUT = {.mode = S_IFIFO, .write = write_output};

static struct file *create_input(void) {
  if (streams_connection < 0) return create_file(&DISK_FILE, sizeof(struct disk_file), O_RDONLY);
  struct stream *input = create_file(&PIPE, sizeof *input, O_RDONLY);
  join_streams(input, &input_source);
  return &input->file;
}

void add_standard_descriptors(void) {
  set_descriptor(STDIN_FILENO, create_input(), 0);
  for (int fd = STDOUT_FILENO; fd <= STDERR_FILENO; fd += 1) {
    struct output *output = create_file(&OUTPUT, sizeof *output, O_WRONLY);
    output->fd = fd;
    set_descriptor(fd, &output->file, 0);
  }
}

void feed_standard_input(const void *bytes, size_t length) {
  if (input_source.peer != NULL) add_input(input_source.peer, bytes, length);
}
