/*
 * Keeps a migration command away from existing databases. Its connections to PostgreSQL lead to the server of barksim.
 *
 * Preloading does not reach programs that are linked statically, such as those in Go, or that clear their environment.
 * A seccomp filter does. It refuses each `connect` that does not come from this library.
 */
#include "lockstep.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <netinet/in.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

/* The command is told to use the first one, on which nothing listens. */
enum { MIGRATION_PORT = 1, POSTGRES_PORT = 5432 };
/* The filter looks for this number in the last argument of the system call, which the kernel ignores. */
enum { MARK = 0x6c6f636b };

/* Set in a migration command. */
static const char *migration_socket;

void confine_migration(const char *socket_path) {
  migration_socket = strdup(socket_path);
  struct sock_filter steps[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_connect, 0, 3),
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[5])),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, MARK, 1, 0),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EACCES),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = {.len = sizeof steps / sizeof *steps, .filter = steps};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0) return;
  perror("barksim cannot keep this command away from other databases (seccomp)");
  _exit(1);
}

static int connect_with_mark(int fd, const void *address, socklen_t length) {
  return syscall(SYS_connect, (long)fd, address, (long)length, 0L, 0L, (long)MARK);
}

struct sockaddr_un address_of(const char *path) {
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  strncpy(address.sun_path, path, sizeof address.sun_path - 1);
  return address;
}

int connect_to(const char *path, int flags) {
  struct sockaddr_un address = address_of(path);
  int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | flags, 0);
  if (connect_with_mark(fd, &address, sizeof address) == 0) return fd;
  close(fd);
  return -1;
}

/* Replaces the socket by one to the server of barksim. */
static int redirect(int fd) {
  int redirected = connect_to(migration_socket, fcntl(fd, F_GETFL) & O_NONBLOCK ? SOCK_NONBLOCK : 0);
  if (redirected < 0) return -1;
  dup3(redirected, fd, O_CLOEXEC);
  return close(redirected);
}

int connect_unscheduled(int fd, const struct sockaddr *address, socklen_t length) {
  if (migration_socket == NULL) return connect_with_mark(fd, address, length);
  if (address->sa_family == AF_UNIX) {
    bool is_postgres = memmem(address, length, ".s.PGSQL.", strlen(".s.PGSQL.")) != NULL;
    return is_postgres ? redirect(fd) : connect_with_mark(fd, address, length);
  }
  /* The port has the same place in both versions of IP. */
  int port = ntohs(((const struct sockaddr_in *)address)->sin_port);
  if (port == MIGRATION_PORT || port == POSTGRES_PORT) return redirect(fd);
  errno = EACCES;
  return -1;
}

/* A redirected socket has no options of TCP. */
int setsockopt(int fd, int level, int name, const void *value, socklen_t length) {
  if (migration_socket != NULL && level == IPPROTO_TCP) return 0;
  return syscall(SYS_setsockopt, fd, level, name, value, length);
}
