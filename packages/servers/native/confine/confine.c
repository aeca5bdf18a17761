/* Starts the library in the mode that barksim has chosen. */
#include "confine.h"

#include <errno.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/*
 * The mode is `migrate` or `record` for a command, and `probe` to test the library. `landlock` prints 0 if Linux has
 * Landlock, or else the number of its error.
 */
__attribute__((constructor)) static void start(void) {
  const char *mode = getenv("BARKSIM_CONFINE_MODE");
  if (mode == NULL) return;
  if (strcmp(mode, "probe") == 0) dprintf(STDOUT_FILENO, "loaded\n");
  if (strcmp(mode, "landlock") == 0) dprintf(STDOUT_FILENO, "%d\n", landlock_version() >= 1 ? 0 : errno);
  if (strcmp(mode, "migrate") == 0) confine_migration(getenv("BARKSIM_CONFINE_SOCKET"));
  if (strcmp(mode, "record") == 0) confine_recording(getenv("BARKSIM_CONFINE_SOCKET"));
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
