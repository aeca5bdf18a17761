/*
 * Confines the programs of a migration command that preloading does not reach: those that are linked statically, as in
 * Go, and those with a cleared environment.
 *
 * A seccomp filter stops each `connect` that does not come from this library. The first process of the command gets a
 * notification (seccomp_unotify(2)), and replaces the socket or refuses the call. The call itself never runs. If the
 * kernel has no notifications, the filter refuses all such calls.
 */
#include "preload.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <netinet/in.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/* The filter looks for this number in the last argument of the system call, which the kernel ignores. */
enum { MARK = 0x6c6f636b };

int connect_with_mark(int fd, const void *address, socklen_t length) {
  long result = syscall(SYS_connect, (long)fd, address, (long)length, 0L, 0L, (long)MARK);
  /* Clears the register, in which a later `connect` inside of libc would still have the mark. */
  syscall(SYS_getpid, 0L, 0L, 0L, 0L, 0L, 0L);
  return result;
}

/* `action` applies to a `connect` without the mark. */
static int install_filter(uint32_t action, long flags) {
  struct sock_filter steps[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
    /* A replaced socket has no options of TCP, so setting one succeeds without an effect. */
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_setsockopt, 0, 3),
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[1])),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, IPPROTO_TCP, 0, 5),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_connect, 0, 3),
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[5])),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, MARK, 1, 0),
    BPF_STMT(BPF_RET | BPF_K, action),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = {.len = sizeof steps / sizeof *steps, .filter = steps};
  return syscall(SYS_seccomp, (long)SECCOMP_SET_MODE_FILTER, flags, &filter);
}

static void give_up(void) {
  perror("barksim cannot keep this command away from other databases (seccomp)");
  _exit(1);
}

/* The headers of Linux 5.9 and later have it. */
#ifdef SECCOMP_IOCTL_NOTIF_ADDFD

enum { DNS_PORT = 53, DNS_HEADER_BYTES = 12, DNS_QUERY_BYTES = 512 };

static pid_t command;

/* Answers each query for an address of IPv4 with 127.0.0.1, and all others with no record (RFC 1035, 4.1). */
static void serve_names(int fd) {
  static const uint8_t record[] = {0xc0, DNS_HEADER_BYTES, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, 127, 0, 0, 1};
  uint8_t packet[DNS_QUERY_BYTES + sizeof record];
  for (ssize_t length; (length = recv(fd, packet, DNS_QUERY_BYTES, 0)) > DNS_HEADER_BYTES;) {
    /* The question is a name, a zero, and two bytes each for the type and the class. */
    ssize_t end = DNS_HEADER_BYTES + strnlen((char *)packet + DNS_HEADER_BYTES, length - DNS_HEADER_BYTES) + 5;
    if (end > length) return;
    bool has_record = packet[end - 4] == 0 && packet[end - 3] == 1;
    const uint8_t flags_and_counts[] = {0x85, 0x80, 0, 1, 0, has_record, 0, 0, 0, 0};
    memcpy(packet + 2, flags_and_counts, sizeof flags_and_counts);
    memcpy(packet + end, record, sizeof record);
    send(fd, packet, end + (has_record ? sizeof record : 0), 0);
  }
}

/* Returns a socket to a new name server, which ends when the socket is closed, or -1. */
static int connect_to_names(int flags) {
  int pair[2];
  if (socketpair(AF_UNIX, SOCK_SEQPACKET, 0, pair) != 0) return -1;
  if (fork() == 0) {
    close(pair[0]);
    serve_names(pair[1]);
    _exit(0);
  }
  close(pair[1]);
  fcntl(pair[0], F_SETFL, flags);
  return pair[0];
}

/* Returns the socket that takes the place of the one in a stopped `connect`, or -1. */
static int open_replacement(const struct seccomp_notif *call) {
  struct sockaddr_storage storage = {0};
  struct sockaddr *address = (struct sockaddr *)&storage;
  socklen_t length = call->data.args[2];
  if (length == 0 || length > sizeof storage) return -1;
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", call->pid);
  int memory = open(path, O_RDONLY);
  bool is_read = pread(memory, address, length, call->data.args[1]) == length;
  close(memory);
  if (!is_read) return -1;
  snprintf(path, sizeof path, "/proc/%d/fdinfo/%d", call->pid, (int)call->data.args[0]);
  int flags = read_proc_field(path, "flags:", 8) & O_NONBLOCK;
  return port_of(address) == DNS_PORT ? connect_to_names(flags) : connect_to_database(address, length, flags);
}

static void handle_next_call(int listener) {
  struct seccomp_notif call = {0};
  if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0) {
    if (errno != EINTR && errno != ENOENT) give_up();
    return;
  }
  int fd = open_replacement(&call);
  struct seccomp_notif_addfd replacement = {
    .id = call.id, .flags = SECCOMP_ADDFD_FLAG_SETFD, .srcfd = fd, .newfd = call.data.args[0], .newfd_flags = O_CLOEXEC,
  };
  bool is_replaced = fd >= 0 && ioctl(listener, SECCOMP_IOCTL_NOTIF_ADDFD, &replacement) >= 0;
  if (fd >= 0) close(fd);
  struct seccomp_notif_resp reply = {.id = call.id, .error = is_replaced ? 0 : -EACCES};
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &reply);
}

static void end_with_command(int unused) {
  int status;
  if (waitpid(command, &status, WNOHANG) != command) return;
  _exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
}

/* Returns true in a new child, which goes on as the command. Returns false if the kernel has no notifications. */
static bool supervise(void) {
  int listener = install_filter(SECCOMP_RET_USER_NOTIF, SECCOMP_FILTER_FLAG_NEW_LISTENER);
  if (listener < 0) return false;
  /* A process whose parent ends stays a part of the command. */
  prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0);
  command = fork();
  if (command < 0) give_up();
  if (command == 0) return close(listener) == 0;
  signal(SIGCHLD, end_with_command);
  /* The command may have ended already. */
  end_with_command(SIGCHLD);
  for (;;) handle_next_call(listener);
}

#else
static bool supervise(void) { return false; }
#endif

void filter_connections(bool has_supervisor) {
  /* Only under an inherited filter does this succeed for an invalid socket. */
  if (setsockopt(-1, IPPROTO_TCP, 0, NULL, 0) == 0) return;
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) give_up();
  if (!(has_supervisor && supervise()) && install_filter(SECCOMP_RET_ERRNO | EACCES, 0) != 0) give_up();
}
