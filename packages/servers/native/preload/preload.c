/* Starts the library in the mode that barksim has chosen. */
#include "preload.h"

#include <fcntl.h>
#include <pwd.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The mode is `migrate` or `record` for a command, and `probe` to test the library. */
__attribute__((constructor)) static void start(void) {
  const char *mode = getenv("BARKSIM_PRELOAD_MODE");
  if (mode == NULL) return;
  if (strcmp(mode, "probe") == 0) dprintf(STDOUT_FILENO, "loaded\n");
  if (strcmp(mode, "migrate") == 0) confine_migration(getenv("BARKSIM_PRELOAD_SOCKET"));
  if (strcmp(mode, "record") == 0) confine_recording(getenv("BARKSIM_PRELOAD_SOCKET"));
}

/* A container may run with a user id that has no name. Some migration tools insist on one. */
struct passwd *getpwuid(uid_t id) {
  static struct passwd nameless = {
    .pw_name = "barksim", .pw_passwd = "", .pw_gecos = "", .pw_dir = "/", .pw_shell = "",
  };
  struct passwd *entry = REAL(getpwuid)(id);
  nameless.pw_uid = id;
  return entry != NULL ? entry : &nameless;
}

/* They have other names in C, because the headers of some systems define these functions inline. */
int wrap_open(const char *path, int flags, ...) __asm__("open");
int wrap_open64(const char *path, int flags, ...) __asm__("open64") __attribute__((alias("open")));

int wrap_open(const char *path, int flags, ...) {
  va_list list;
  va_start(list, flags);
  mode_t mode = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(list, int) : 0;
  va_end(list);
  return open_file(path, flags, mode);
}
