/*
 * Makes every file read-only for a command, except in the folders that barksim throws away afterwards.
 *
 * Landlock (landlock(7)) protects file contents and names from any program, even through links. It doesn't protect
 * attributes, so filter.c intercepts calls that change them and passes those to `judge_attribute_call`.
 */
#include "confine.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Older headers lack these numbers. They are the same on all architectures. */
enum { CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446 };
enum { FCHMODAT2 = 452, SETXATTRAT = 463, REMOVEXATTRAT = 466, FILE_SETATTR = 469 };
enum { ASK_VERSION = 1, PATH_BENEATH = 1 };
/* Landlock access rights. REMOVE_AND_MAKE has one bit for each kind of file. */
enum { WRITE_FILE = 1 << 1, REMOVE_AND_MAKE = 0x1ff << 4, REFER = 1 << 13, TRUNCATE = 1 << 14 };

enum { MAX_FOLDERS = 4 };
static const char *const DEVICES[] = {"/dev/null", "/dev/zero", "/dev/full", "/dev/tty", "/dev/ptmx", "/dev/pts"};

/* A NULL-terminated list of real paths. */
static const char *writable[MAX_FOLDERS + 1];

int landlock_version(void) { return syscall(CREATE_RULESET, NULL, 0L, (long)ASK_VERSION); }

/* Adds a rule to the ruleset. Has no effect for an invalid descriptor or a pipe. */
static void allow(int ruleset, int fd, uint64_t rights) {
  struct __attribute__((packed)) { uint64_t rights; int32_t fd; } rule = {rights, fd};
  syscall(ADD_RULE, (long)ruleset, (long)PATH_BENEATH, &rule, 0L);
}

static void allow_path(int ruleset, const char *path, uint64_t rights) {
  int fd = open(path, O_PATH | O_CLOEXEC);
  allow(ruleset, fd, rights);
  close(fd);
}

bool confine_files(const char *folders) {
  char *rest = strdup(folders);
  for (int at = 0; at < MAX_FOLDERS; at += 1) writable[at] = strsep(&rest, "\n");
  int version = landlock_version();
  /* Without Landlock, barksim only runs the database's own clients, never a user's command. */
  if (version < 1) return true;
  uint64_t of_file = WRITE_FILE | (version >= 3 ? TRUNCATE : 0);
  uint64_t all = of_file | REMOVE_AND_MAKE | (version >= 2 ? REFER : 0);
  int ruleset = syscall(CREATE_RULESET, &all, sizeof all, 0L);
  for (const char **folder = writable; *folder != NULL; folder += 1) allow_path(ruleset, *folder, all);
  for (size_t at = 0; at < sizeof DEVICES / sizeof *DEVICES; at += 1) allow_path(ruleset, DEVICES[at], of_file);
  /* Allow `> /dev/stderr` even if the user has redirected the output to a file. */
  for (int fd = STDOUT_FILENO; fd <= STDERR_FILENO; fd += 1) allow(ruleset, fd, of_file);
  return syscall(RESTRICT_SELF, (long)ruleset, 0L) == 0 && close(ruleset) == 0;
}

const struct attribute_call ATTRIBUTE_CALLS[] = {
#ifdef SYS_chmod
  {SYS_chmod, BY_PATH, 0}, {SYS_chown, BY_PATH, 0}, {SYS_lchown, BY_LINK, 0},
  {SYS_utime, BY_PATH, 0}, {SYS_utimes, BY_PATH, 0}, {SYS_futimesat, BY_BOTH, 0},
#endif
  {SYS_fchmod, BY_DESCRIPTOR, 0}, {SYS_fchmodat, BY_BOTH, 0}, {FCHMODAT2, BY_BOTH, 3},
  {SYS_fchown, BY_DESCRIPTOR, 0}, {SYS_fchownat, BY_BOTH, 4}, {SYS_utimensat, BY_BOTH, 3},
  {SYS_setxattr, BY_PATH, 0}, {SYS_lsetxattr, BY_LINK, 0}, {SYS_fsetxattr, BY_DESCRIPTOR, 0},
  {SYS_removexattr, BY_PATH, 0}, {SYS_lremovexattr, BY_LINK, 0}, {SYS_fremovexattr, BY_DESCRIPTOR, 0},
  {SETXATTRAT, BY_BOTH, 2}, {REMOVEXATTRAT, BY_BOTH, 2}, {FILE_SETATTR, BY_BOTH, 4},
  /* Landlock doesn't cover truncate before Linux 6.2. */
  {SYS_truncate, BY_PATH, 0},
};
const size_t ATTRIBUTE_CALL_COUNT = sizeof ATTRIBUTE_CALLS / sizeof *ATTRIBUTE_CALLS;

/* Opens the file that another process's call refers to. Returns -1 and sets `errno` on failure. */
static int open_target(const struct attribute_call *kind, pid_t pid, const unsigned long long *args) {
  bool has_descriptor = kind->naming == BY_DESCRIPTOR || kind->naming == BY_BOTH;
  int fd = has_descriptor ? (int)args[0] : AT_FDCWD;
  uint64_t address = kind->naming == BY_DESCRIPTOR ? 0 : args[has_descriptor ? 1 : 0];
  char name[PATH_MAX] = "", start[64], path[sizeof name + sizeof start];
  if (address != 0 && read_memory(pid, address, name, sizeof name - 1) <= 0) return -1;
  if (fd == AT_FDCWD) snprintf(start, sizeof start, "/proc/%d/cwd", pid);
  else snprintf(start, sizeof start, "/proc/%d/fd/%d", pid, fd);
  if (*name == '\0') return open(start, O_PATH);
  static const char own[] = "/proc/self/";
  if (strncmp(name, own, strlen(own)) == 0) snprintf(path, sizeof path, "/proc/%d/%s", pid, name + strlen(own));
  else snprintf(path, sizeof path, "%s/%s", *name == '/' ? "" : start, name);
  bool is_link = kind->naming == BY_LINK || (kind->flags_at != 0 && args[kind->flags_at] & AT_SYMLINK_NOFOLLOW);
  return open(path, O_PATH | (is_link ? O_NOFOLLOW : 0));
}

static bool is_thrown_away(int fd) {
  struct stat status;
  /* The file exists only in memory, or has been deleted. */
  if (fstat(fd, &status) == 0 && status.st_nlink == 0) return true;
  char link[64], path[PATH_MAX] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  if (readlink(link, path, sizeof path - 1) < 0) return false;
  for (const char **folder = writable; *folder != NULL; folder += 1)
    if (strncmp(path, *folder, strlen(*folder)) == 0 && path[strlen(*folder)] == '/') return true;
  return false;
}

int judge_attribute_call(int number, pid_t pid, const unsigned long long *args) {
  const struct attribute_call *kind = ATTRIBUTE_CALLS;
  while (kind->number != number) kind += 1;
  errno = EFAULT;
  int fd = open_target(kind, pid, args);
  if (fd < 0) return errno;
  bool is_allowed = is_thrown_away(fd);
  close(fd);
  return is_allowed ? 0 : EACCES;
}
