/* file-steps PORT: runs commands from clients, such as "write log 0 abc", and replies to each with one line. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

static char verb[32], name[64], second[64], text[8192], content[8192];

static int is(const char *wanted) { return strcmp(verb, wanted) == 0; }

static int open_with(int flags) { return open(name, O_RDWR | O_CREAT | flags, 0600); }

static long write_at_position(int flags) {
  int fd = open_with(flags);
  lseek(fd, atol(second), SEEK_SET);
  return writev(fd, (struct iovec[]){{text, 1}, {text + 1, strlen(text) - 1}}, 2);
}

static void *store(void) {
  void *page = mmap(NULL, 1, PROT_READ, MAP_SHARED, open_with(0), 0);
  mprotect(page, 1, PROT_WRITE);
  return memcpy(page, second, strlen(second));
}

/* Syncs the file's first page and an anonymous one with a single call. */
static long store_and_sync_range(void) {
  long size = sysconf(_SC_PAGESIZE);
  char *pages = mmap(NULL, 2 * size, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  mmap(pages, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, open_with(0), 0);
  return msync(memcpy(pages, second, strlen(second)), 2 * size, MS_SYNC);
}

/* Syncs the file through a mapping whose name is gone. */
static long store_and_sync_removed(void) {
  void *page = store();
  return remove(name) < 0 ? -1 : msync(page, 1, MS_SYNC);
}

/* Returns while a child process is still syncing. */
static long start_sync(void) {
  if (fork() == 0) _exit(fsync(open_with(0)));
  return usleep(10000);
}

/* Shows zeros as dots. */
static long read_content(void) {
  long length = read(open(name, O_RDONLY), content, sizeof content - 1);
  for (long i = 0; i < length; i += 1)
    if (content[i] == 0) content[i] = '.';
  return length;
}

static long append(void) { return write(open_with(O_APPEND), second, strlen(second)); }

static long carry_out(int client) {
  static int kept_fd = -1;
  if (is("write")) return write_at_position(0);
  if (is("write-dsync")) return write_at_position(O_DSYNC);
  if (is("write-sync")) return write_at_position(O_SYNC);
  if (is("pwrite")) return pwrite(open_with(0), text, strlen(text), atol(second));
  if (is("append")) return append();
  if (is("append-or-exit") && append() < 0) exit(atoi(second));
  if (is("reply-then-append")) return dprintf(client, "done\n") + append();
  if (is("replace")) return write(open_with(O_TRUNC), second, strlen(second));
  if (is("create-read-only")) return write(creat(name, 0400), second, strlen(second));
  if (is("store")) return store() != NULL;
  if (is("store-msync")) return msync(store(), 1, MS_SYNC);
  if (is("store-msync-range")) return store_and_sync_range();
  if (is("store-remove-msync")) return store_and_sync_removed();
  if (is("truncate")) return truncate(name, atol(second));
  if (is("ftruncate")) return ftruncate(open_with(0), atol(second));
  if (is("fallocate")) return fallocate(open_with(0), 0, 0, atol(second));
  if (is("read")) return read_content();
  if (is("mkdir")) return mkdir(name, 0700);
  if (is("link")) return link(name, second);
  if (is("symlink")) return symlink(name, second);
  if (is("rename")) return rename(name, second);
  if (is("remove")) return remove(name);
  if (is("fsync")) return fsync(open(name, O_RDONLY));
  if (is("keep-open")) return kept_fd = open_with(0);
  if (is("fsync-kept")) return fsync(kept_fd);
  if (is("fdatasync")) return fdatasync(open(name, O_RDONLY));
  if (is("syncfs")) return syncfs(open(".", O_RDONLY));
  if (is("start-sync")) return start_sync();
  return is("sleep") ? (long)sleep(1) : -1;
}

static void serve(int client) {
  char line[sizeof text];
  for (FILE *lines = fdopen(client, "r"); fgets(line, sizeof line, lines) != NULL;) {
    sscanf(line, "%31s %63s %63s %s", verb, name, second, text);
    memset(content, 0, sizeof content);
    if (carry_out(client) < 0) dprintf(client, "failed\n");
    else dprintf(client, "%s\n", content);
  }
}

int main(int count, char **arguments) {
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(arguments[1]))};
  if (bind(listener, (void *)&address, sizeof address) != 0 || listen(listener, 8) != 0) abort();
  for (;;) serve(accept(listener, NULL, NULL));
}
