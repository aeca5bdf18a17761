/*
 * Keeps a migration command away from existing databases. Its database connections are redirected to barksim's server,
 * whatever the host. Apart from that, it can only reach its own processes' Unix sockets.
 */
#include "confine.h"

#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

/* The command is told to use this port, on which nothing listens. */
enum { MIGRATION_PORT = 1 };

/* The path of the server's socket, or NULL in other modes. */
static const char *migration_socket;
/* The server's port in the scenario. */
static int scenario_port;
/* The process that started the command. */
static pid_t ancestor;

/* Avoids `strtol` and `sscanf`, which would keep a library built on glibc 2.38 from loading on older systems. */
static int parse_number(const char *text, int base) {
  int value = 0;
  for (text += strspn(text, " \t"); *text >= '0' && *text <= '9'; text += 1) value = value * base + (*text - '0');
  return value;
}

void confine_migration(const char *socket_path) {
  migration_socket = strdup(socket_path);
  scenario_port = parse_number(getenv("BARKSIM_CONFINE_PORT"), 10);
  ancestor = parse_number(getenv("BARKSIM_CONFINE_ANCESTOR"), 10);
  confine_process();
}

int connect_to(const char *path, int flags) {
  /* Go through /proc, because socket paths are limited to 107 bytes. */
  int file = open(path, O_PATH | O_CLOEXEC);
  if (file < 0) return -1;
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  snprintf(address.sun_path, sizeof address.sun_path, "/proc/self/fd/%d", file);
  int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | flags, 0);
  bool is_connected = connect_with_mark(fd, &address, sizeof address) == 0;
  close(file);
  if (is_connected) return fd;
  close(fd);
  return -1;
}

int port_of(const struct sockaddr *address) {
  if (address->sa_family != AF_INET && address->sa_family != AF_INET6) return -1;
  /* The port is at the same offset for IPv4 and IPv6. */
  return ntohs(((const struct sockaddr_in *)address)->sin_port);
}

bool is_socket_of_postgres(const struct sockaddr *address, socklen_t length) {
  return memmem(address, length, ".s.PGSQL.", strlen(".s.PGSQL.")) != NULL;
}

int connect_to_database(const struct sockaddr *address, socklen_t length, int flags) {
  int port = port_of(address);
  bool is_database = address->sa_family == AF_UNIX
    ? is_socket_of_postgres(address, length)
    : port == MIGRATION_PORT || port == POSTGRES_PORT || port == scenario_port;
  return is_database ? connect_to(migration_socket, flags) : -1;
}

int read_proc_field(const char *path, const char *label, int base) {
  FILE *file = fopen(path, "re");
  if (file == NULL) return 0;
  char line[256];
  int value = 0;
  while (fgets(line, sizeof line, file) != NULL)
    if (strncmp(line, label, strlen(label)) == 0) value = parse_number(line + strlen(label), base);
  fclose(file);
  return value;
}

static bool is_part_of_command(pid_t pid) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/status", pid);
  return pid > 0 && (pid == ancestor || is_part_of_command(read_proc_field(path, "PPid:", 10)));
}

static int refuse(void) {
  errno = EACCES;
  return -1;
}

/* Tools such as tsx talk to their own processes. Any other socket, such as Docker's, may lead to a database. */
static int connect_within_command(int fd, const struct sockaddr *address, socklen_t length) {
  if (connect_with_mark(fd, address, length) != 0) return -1;
  struct ucred peer;
  socklen_t size = sizeof peer;
  if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && is_part_of_command(peer.pid)) return 0;
  shutdown(fd, SHUT_RDWR);
  return refuse();
}

int connect(int fd, const struct sockaddr *address, socklen_t length) {
  if (recording_folder != NULL) return connect_recorded(fd, address, length);
  /* Leave the decision to the filter, since a task runner may keep LD_PRELOAD but drop the other variables. */
  if (migration_socket == NULL) return syscall(SYS_connect, (long)fd, address, (long)length, 0L, 0L, 0L);
  int redirected = connect_to_database(address, length, fcntl(fd, F_GETFL) & O_NONBLOCK ? SOCK_NONBLOCK : 0);
  if (redirected < 0) return address->sa_family == AF_UNIX ? connect_within_command(fd, address, length) : refuse();
  dup3(redirected, fd, O_CLOEXEC);
  return close(redirected);
}

/* Resolves every host name to a loopback address while the command is confined. */
int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **result) {
  bool is_confined = migration_socket != NULL || recording_folder != NULL;
  if (!is_confined || name == NULL) return REAL(getaddrinfo)(name, service, hints, result);
  struct addrinfo numeric = hints == NULL ? (struct addrinfo){0} : *hints;
  bool allows_names = !(numeric.ai_flags & AI_NUMERICHOST);
  numeric.ai_flags = (numeric.ai_flags | AI_NUMERICHOST) & ~AI_ADDRCONFIG;
  int status = REAL(getaddrinfo)(name, service, &numeric, result);
  if (status != EAI_NONAME || !allows_names) return status;
  return REAL(getaddrinfo)(numeric.ai_family == AF_INET6 ? "::1" : "127.0.0.1", service, &numeric, result);
}
