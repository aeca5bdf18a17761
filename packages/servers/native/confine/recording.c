/*
 * Only lets a `barksim record` command connect to the temporary servers and to its own processes' listening sockets.
 * filter.c rejects any connection that bypasses this library.
 *
 * The processes share a folder, which contains a socket for each temporary server port, and an empty marker file for
 * each listening socket and each refused port. `TemporaryNetwork` in the `onboarding` package is the other side.
 */
#include "confine.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

const char *recording_folder;

/* Adds the recorder back to NODE_OPTIONS, since scripts like `NODE_OPTIONS=... jest` overwrite it. */
static void restore_node_options(void) {
  const char *needed = getenv("BARKSIM_CONFINE_NODE_OPTIONS"), *given = getenv("NODE_OPTIONS") ?: "";
  char *joined;
  if (needed != NULL && strstr(given, needed) == NULL && asprintf(&joined, "%s %s", needed, given) > 0)
    setenv("NODE_OPTIONS", joined, 1);
}

void confine_recording(const char *folder) {
  recording_folder = strdup(folder);
  confine_process();
  /* Only do this in Node.js. Shells define their own `setenv`, which doesn't work this early. */
  if (strncmp(program_invocation_short_name, "node", strlen("node")) == 0) restore_node_options();
}

static void leave_note(const char *kind, const char *place, long number) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/%s %s %ld", recording_folder, kind, place, number);
  close(open(path, O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
}

static bool is_listening(const char *place, long number) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/listens %s %ld", recording_folder, place, number);
  return access(path, F_OK) == 0;
}

/* An IP address and port, or a Unix socket's device and inode. `place` is empty for any other address. */
struct endpoint {
  char place[INET6_ADDRSTRLEN];
  long number;
};

static struct endpoint endpoint_of(const struct sockaddr *address, socklen_t length) {
  union {
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
    struct sockaddr_un file;
    char bytes[sizeof(struct sockaddr_un) + 1];
  } copy = {.bytes = {0}};
  memcpy(&copy, address, length < sizeof copy.file ? length : sizeof copy.file);
  struct endpoint found = {.number = port_of(address)};
  struct stat status;
  if (address->sa_family == AF_INET) inet_ntop(AF_INET, &copy.v4.sin_addr, found.place, sizeof found.place);
  if (address->sa_family == AF_INET6) inet_ntop(AF_INET6, &copy.v6.sin6_addr, found.place, sizeof found.place);
  if (address->sa_family == AF_UNIX && stat(copy.file.sun_path, &status) == 0) {
    snprintf(found.place, sizeof found.place, "device%lu", (unsigned long)status.st_dev);
    found.number = status.st_ino;
  }
  return found;
}

int listen(int fd, int backlog) {
  int result = syscall(SYS_listen, fd, backlog), is_only_v6 = 1;
  struct sockaddr_storage address;
  socklen_t length = sizeof address, size = sizeof is_only_v6;
  if (result != 0 || recording_folder == NULL || getsockname(fd, (void *)&address, &length) != 0) return result;
  struct endpoint own = endpoint_of((void *)&address, length);
  if (*own.place != '\0') leave_note("listens", own.place, own.number);
  if (strcmp(own.place, "::") == 0) getsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &is_only_v6, &size);
  if (!is_only_v6) leave_note("listens", "0.0.0.0", own.number);
  return 0;
}

static bool is_own(struct endpoint target) {
  if (is_listening(target.place, target.number)) return true;
  if (strcmp(target.place, "::1") == 0) return is_listening("::", target.number);
  return strncmp(target.place, "127.", strlen("127.")) == 0 && is_listening("0.0.0.0", target.number);
}

/* Connects to a temporary server, and sends this process's id as the first four bytes. */
static bool connect_to_server(int fd, long port) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/%ld", recording_folder, port);
  uint32_t pid = htonl(getpid());
  int redirected = connect_to(path, fcntl(fd, F_GETFL) & O_NONBLOCK ? SOCK_NONBLOCK : 0);
  if (redirected < 0) return false;
  dup3(redirected, fd, O_CLOEXEC);
  close(redirected);
  return write(fd, &pid, sizeof pid) == sizeof pid;
}

int connect_recorded(int fd, const struct sockaddr *address, socklen_t length) {
  struct endpoint target = endpoint_of(address, length);
  if (is_own(target)) return connect_with_mark(fd, address, length);
  if (port_of(address) >= 0) {
    if (connect_to_server(fd, target.number)) return 0;
    leave_note("refused", target.place, target.number);
  } else if (is_socket_of_postgres(address, length) && connect_to_server(fd, POSTGRES_PORT)) {
    return 0;
  }
  errno = ECONNREFUSED;
  return -1;
}
