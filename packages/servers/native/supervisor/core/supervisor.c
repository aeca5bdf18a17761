#include "core/supervisor.h"

#include <poll.h>
#include <stdarg.h>

#include "files/paths.h"
#include "tasks/threads.h"

static char unsent[1 << 16];
static size_t unsent_length;

bool write_all(int fd, const void *bytes, size_t length) {
  for (size_t done = 0; done < length;) {
    ssize_t count = write(fd, (const char *)bytes + done, length - done);
    if (count < 0 && errno != EINTR) return false;
    done += MAX(count, 0);
  }
  return true;
}

void flush_replies(void) {
  if (!write_all(REPLIES_FD, unsent, unsent_length)) quit();
  unsent_length = 0;
}

static void add_to_reply(const void *bytes, size_t length) {
  for (size_t done = 0, count; done < length; done += count) {
    if (unsent_length == sizeof unsent) flush_replies();
    count = MIN(length - done, sizeof unsent - unsent_length);
    memcpy(unsent + unsent_length, (const char *)bytes + done, count);
    unsent_length += count;
  }
}

void reply_with(enum record_kind kind, int64_t value, const void *bytes, size_t length) {
  add_to_reply(&(struct record){kind, length, value}, sizeof(struct record));
  add_to_reply(bytes, length);
}

void reply(enum record_kind kind, int64_t value) { reply_with(kind, value, NULL, 0); }

void quit(void) {
  kill_real_processes();
  remove_tree(real_directory);
  _exit(0);
}

void fail(enum record_kind kind, int64_t value, const char *format, ...) {
  char text[2 * PATH_MAX];
  va_list values;
  va_start(values, format);
  vsnprintf(text, sizeof text, format, values);
  va_end(values);
  kill_real_processes();
  reply_with(kind, value, text, strlen(text));
  flush_replies();
  close(REPLIES_FD);
  while (poll(&(struct pollfd){.fd = REQUESTS_FD}, 1, -1) < 0) {}
  quit();
}

void fail_as_forbidden(const char *feature) { fail(RECORD_FORBIDDEN, 0, "%s (%s)", feature, strerror(errno)); }

void require(bool condition, const char *action) {
  if (condition) return;
  check_space(-errno);
  fail(RECORD_FAILED, 0, "the supervisor cannot %s (%s)", action, strerror(errno));
}

long check_space(long result) {
  if (result == -ENOSPC || result == -EDQUOT) fail(RECORD_DISK_FULL, 0, "");
  return result;
}

long result_of(long value) { return value < 0 ? check_space(-errno) : value; }

void *allocate(size_t length) { return memset(reallocate(NULL, length), 0, length); }

void *reallocate(void *memory, size_t length) {
  memory = realloc(memory, MAX(length, 1));
  require(memory != NULL, "allocate memory");
  return memory;
}
