#include "disk/file-calls.h"

#include "core/call-table.h"
#include "disk/journal.h"

enum file_reports file_reports;

static off_t used_bytes;

static bool must_report(void) {
  return file_reports & REPORT_CHANGES && !current->call.decision.is_made && !current->call.is_retry;
}

static long report(const char *name, const char *real, const char *new_real, const char *numbers) {
  char text[3 * PATH_MAX];
  const char *first = data_name(real), *second = data_name(new_real);
  int count = snprintf(text, sizeof text, "%s%c%s%c%s%c%s", name, '\0', first, '\0', second, '\0', numbers);
  reply_with(RECORD_FILE_CALL, current->id, text, count);
  return HOLD;
}

long report_path_call(const char *name, const struct path *path, const struct path *new_path) {
  if (path->area != AREA_DATA || !must_report()) return -current->call.decision.error;
  return report(name, path->real, new_path == NULL ? NULL : new_path->real, "");
}

static long report_open_file(const char *name, int fd, const char *numbers) {
  if (!must_report()) return -current->call.decision.error;
  char real[PATH_MAX] = "";
  require(readlink(real_descriptor_path(fd), real, sizeof real - 1) > 0, "find the name of a file");
  return report(name, real, NULL, numbers);
}

long report_sync(int fd) { return report_open_file(name_of_call(current->call.number), fd, ""); }

long report_sync_of_all(void) {
  if (!must_report()) return 0;
  char data[PATH_MAX + 8];
  snprintf(data, sizeof data, "%s/data", real_directory);
  return report(name_of_call(current->call.number), data, NULL, "");
}

long report_read(int fd) { return file_reports & REPORT_READS ? report_open_file("read", fd, "") : 0; }

static const char *format_length(off_t length) {
  static char text[32];
  snprintf(text, sizeof text, "%ld", length);
  return text;
}

long report_truncate(const struct path *path, off_t length) {
  if (path->area != AREA_DATA || !must_report()) return -current->call.decision.error;
  return report("truncate", path->real, NULL, format_length(length));
}

long report_ftruncate(int fd, off_t length) { return report_open_file("truncate", fd, format_length(length)); }

static int add_length(const char *real, const struct stat *status, int type, struct FTW *place) {
  if (S_ISREG(status->st_mode)) used_bytes += status->st_size;
  return 0;
}

static off_t count_used_bytes(void) {
  used_bytes = 0;
  if (file_reports & REPORT_USAGE) visit_data_files(add_length);
  return used_bytes;
}

long report_write(int fd, off_t offset, size_t length) {
  char numbers[96] = "";
  if (must_report())
    snprintf(numbers, sizeof numbers, "%zu %ld %ld %ld", length, offset, read_length(fd), count_used_bytes());
  return report_open_file("write", fd, numbers);
}

void decide_call(struct call *call, const char *text) {
  struct decision *decision = &call->decision;
  int holds_after;
  if (sscanf(text, "%d %zu %d", &decision->error, &decision->max_bytes, &holds_after) != 3) return;
  decision->is_made = true;
  decision->holds_after = holds_after;
}
