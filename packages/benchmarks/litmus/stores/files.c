/* The C version of files.mjs and file-steps.mjs. Each field of the store's description is an environment variable. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include "serve.h"

enum { LINE_BYTES = 8 };

static int record_bytes;
static int mapped_bytes;
static char *mapping;
/* The descriptor that `keep-open` has left for the next fsync, or -1. */
static int kept_fd = -1;
/* The file that `load` has read last. */
static char contents[1 << 20];

static int is(const char *word, const char *expected) { return strcmp(word, expected) == 0; }

static int refuse(const char *word) {
  fprintf(stderr, "unknown word '%s': see file-steps.mjs\n", word);
  abort();
}

static const char *record_of(int version) {
  static char record[1 << 16];
  for (int at = 0; at < record_bytes; at += LINE_BYTES) sprintf(record + at, "%07d\n", version % 10000000);
  return record;
}

/* Reads a file into `contents`, and returns its length. */
static int load(const char *file) {
  int fd = open(file, O_RDONLY);
  if (fd < 0 && errno == ENOENT) return 0;
  int length = must(read(must(fd), contents, sizeof contents));
  close(fd);
  return length;
}

static int holds_record(int offset, int version) {
  return memcmp(contents + offset, record_of(version), record_bytes) == 0;
}

static int version_in(const char *file) {
  int length = load(file);
  if (length == 0) return 0;
  int version = atoi(contents);
  return length == record_bytes && holds_record(0, version) ? version : CORRUPT;
}

static int count_intact(const char *file) {
  int total = load(file) / record_bytes;
  int count = 0;
  while (count < total && holds_record(count * record_bytes, count + 1)) count += 1;
  return count;
}

static int max(int left, int right) { return left > right ? left : right; }

static int read_version(const char *reader, const char *first, const char *second) {
  if (is(reader, "only-record")) return version_in(first);
  if (is(reader, "marked-record")) return load(second) == 0 ? 0 : version_in(first);
  if (is(reader, "intact-records")) return count_intact(first);
  if (is(reader, "file-length")) return load(first) / record_bytes;
  if (is(reader, "newer-record")) {
    int version = max(0, version_in(first));
    return max(version, version_in(second));
  }
  if (is(reader, "all-records")) {
    int count = count_intact(first);
    return load(first) / record_bytes > count ? CORRUPT : count;
  }
  if (is(reader, "indexed-records")) {
    int count = count_intact(second);
    return count > count_intact(first) ? CORRUPT : count;
  }
  return refuse(reader);
}

static int open_file(const char *file, int flags) { return must(open(file, O_CREAT | O_RDWR | flags, 0644)); }

static void write_record(const char *file, int version, long offset, const char *mode) {
  const char *record = record_of(version);
  if (is(mode, "mapped")) {
    if (mapping == NULL) mapping = mmap(NULL, mapped_bytes, PROT_READ | PROT_WRITE, MAP_SHARED, open_file(file, 0), 0);
    memcpy(mapping + offset, record, record_bytes);
    return;
  }
  int fd = open_file(file, is(mode, "dsync") ? O_DSYNC : 0);
  if (is(mode, "late-dsync")) fcntl(fd, F_SETFL, O_DSYNC);
  for (int done = 0; done < record_bytes;) {
    long result = pwrite(fd, record + done, record_bytes - done, offset + done);
    if (is(mode, "unchecked")) break;
    done += must(result);
  }
  if (is(mode, "keep-open")) kept_fd = fd;
  else close(fd);
}

static void sync_file(const char *file, const char *mode) {
  int fd = kept_fd >= 0 ? kept_fd : must(open(file, O_RDONLY));
  int result = fsync(fd);
  must(result < 0 && is(mode, "retry") ? fsync(fd) : result);
  close(fd);
  kept_fd = -1;
}

static void append(const char *file, int version, const char *mode) {
  write_record(file, version, (version - 1L) * record_bytes, mode);
}

/* A step, or a reader with its files. Missing words are empty. */
struct words { char action[32], file[32], argument[32]; };

static struct words split(const char *text) {
  struct words words = {0};
  sscanf(text, "%31s %31s %31s", words.action, words.file, words.argument);
  return words;
}

static void perform(const char *script, int version) {
  char *copy = strdup(script);
  for (char *text = strtok(copy, ";"); text != NULL; text = strtok(NULL, ";")) {
    struct words step = split(text);
    if (is(step.action, "overwrite")) write_record(step.file, version, 0, step.argument);
    else if (is(step.action, "append")) append(step.file, version, step.argument);
    else if (is(step.action, "rewrite")) for (int each = 1; each <= version; each += 1) append(step.file, each, "");
    else if (is(step.action, "truncate")) close(open_file(step.file, O_TRUNC));
    else if (is(step.action, "rename")) must(rename(step.file, step.argument));
    else if (is(step.action, "fsync")) sync_file(step.file, step.argument);
    else if (is(step.action, "msync")) must(msync(mapping, mapped_bytes, MS_SYNC));
    else refuse(step.action);
  }
  free(copy);
}

/* Creates the file if needed, and syncs whatever an earlier process has left in the page cache. */
static void prepare(const char *file) {
  int fd = open_file(file, 0);
  if (mapped_bytes > 0) must(ftruncate(fd, mapped_bytes));
  close(fd);
  sync_file(file, "");
  sync_file(".", "");
}

static int recover(void) {
  record_bytes = atoi(getenv("recordBytes"));
  mapped_bytes = getenv("mappedBytes") == NULL ? 0 : atoi(getenv("mappedBytes"));
  struct words reader = split(getenv("recover"));
  prepare(reader.file);
  if (!is(reader.argument, "")) prepare(reader.argument);
  int version = read_version(reader.action, reader.file, reader.argument);
  const char *script = getenv(version == 0 ? "create" : "repair");
  if (script != NULL && version != CORRUPT) {
    perform(script, version);
    sync_file(reader.file, "");
  }
  return version;
}

static void save(int version) {
  const char *script = NULL;
  if (version == 1) script = getenv("saveFirst");
  if (version % 2 == 0) script = getenv("saveEven");
  perform(script == NULL ? getenv("save") : script, version);
}
