/* Initializes the library in the mode selected by barksim. */
#include "confine.h"

#include <errno.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/*
 * The `migrate` and `record` modes confine a command. `probe` tests whether the library loads. `landlock` prints 0 if
 * Landlock is available, and the errno otherwise.
 */
__attribute__((constructor)) static void start(void) {
  const char *mode = getenv("BARKSIM_CONFINE_MODE");
  if (mode == NULL) return;
  if (strcmp(mode, "probe") == 0) dprintf(STDOUT_FILENO, "loaded\n");
  if (strcmp(mode, "landlock") == 0) dprintf(STDOUT_FILENO, "%d\n", landlock_version() >= 1 ? 0 : errno);
  if (strcmp(mode, "migrate") == 0) confine_migration(getenv("BARKSIM_CONFINE_SOCKET"));
  if (strcmp(mode, "record") == 0) confine_recording(getenv("BARKSIM_CONFINE_SOCKET"));
}

/* Provides a fallback user, since a container's uid may have no name and some migration tools require one. */
struct passwd *getpwuid(uid_t id) {
  static struct passwd nameless = {
    .pw_name = "barksim", .pw_passwd = "", .pw_gecos = "", .pw_dir = "/", .pw_shell = "",
  };
  struct passwd *entry = REAL(getpwuid)(id);
  nameless.pw_uid = id;
  return entry != NULL ? entry : &nameless;
}
