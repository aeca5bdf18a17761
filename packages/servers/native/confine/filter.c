/*
 * Confines programs that LD_PRELOAD can't reach, because they are statically linked (as Go programs are) or run with a
 * cleared environment.
 *
 * A seccomp filter intercepts every `connect` made outside this library, and every call that changes file attributes.
 * The command's first process is notified (seccomp_unotify(2)) and decides what happens. In a migration, it replaces
 * the socket being connected. If the kernel doesn't support notifications, the filter rejects all these calls.
 */
#include "confine.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/fs.h>
#include <linux/seccomp.h>
#include <netinet/in.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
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
  /* Clear the register, or a later `connect` inside libc would still carry the mark. */
  syscall(SYS_getpid, 0L, 0L, 0L, 0L, 0L, 0L);
  return result;
}

/* Installs the seccomp filter, which applies `action` to intercepted calls. */
static int install_filter(uint32_t action, long flags) {
  const struct sock_filter other_calls[] = {
    /* Landlock does not cover the flags that `chattr` sets. */
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_ioctl, 0, 5),
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[1])),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, FS_IOC_SETFLAGS, 1, 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, FS_IOC_FSSETXATTR, 0, 1),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EACCES),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    /* Replacement sockets don't support TCP options, so pretend that setting them succeeds. */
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
  struct sock_filter steps[1 + 2 * ATTRIBUTE_CALL_COUNT + sizeof other_calls / sizeof *other_calls], *next = steps;
  *next++ = (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr));
  for (size_t at = 0; at < ATTRIBUTE_CALL_COUNT; at += 1) {
    *next++ = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ATTRIBUTE_CALLS[at].number, 0, 1);
    *next++ = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, action);
  }
  memcpy(next, other_calls, sizeof other_calls);
  struct sock_fprog filter = {.len = sizeof steps / sizeof *steps, .filter = steps};
  return syscall(SYS_seccomp, (long)SECCOMP_SET_MODE_FILTER, flags, &filter);
}

static void give_up(void) {
  perror("barksim cannot keep this command away from your files and databases");
  _exit(1);
}

ssize_t read_memory(pid_t pid, uint64_t address, void *buffer, size_t length) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", pid);
  int memory = open(path, O_RDONLY);
  if (memory < 0) return -1;
  ssize_t count = pread(memory, buffer, length, address);
  close(memory);
  return count;
}

/* This requires headers from Linux 5.9 or later. */
#ifdef SECCOMP_IOCTL_NOTIF_ADDFD

enum { DNS_PORT = 53, DNS_HEADER_BYTES = 12, DNS_QUERY_BYTES = 512 };

static pid_t command;

/* Answers every DNS A query with 127.0.0.1, and other queries with no records (RFC 1035, 4.1). */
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

/* Starts a name server and returns a socket to it, or -1. The server exits when the socket is closed. */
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

/* Returns a replacement for the socket in an intercepted `connect`, or -1. */
static int open_replacement(const struct seccomp_notif *call) {
  struct sockaddr_storage storage = {0};
  struct sockaddr *address = (struct sockaddr *)&storage;
  socklen_t length = call->data.args[2];
  if (length == 0 || length > sizeof storage) return -1;
  if (read_memory(call->pid, call->data.args[1], address, length) != length) return -1;
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/fdinfo/%d", call->pid, (int)call->data.args[0]);
  int flags = read_proc_field(path, "flags:", 8) & O_NONBLOCK;
  return port_of(address) == DNS_PORT ? connect_to_names(flags) : connect_to_database(address, length, flags);
}

/* Swaps in a connected socket instead of running the call. Returns 0 or an errno. */
static int replace_socket(int listener, const struct seccomp_notif *call) {
  int fd = recording_folder == NULL ? open_replacement(call) : -1;
  if (fd < 0) return EACCES;
  struct seccomp_notif_addfd replacement = {
    .id = call->id, .flags = SECCOMP_ADDFD_FLAG_SETFD, .srcfd = fd, .newfd = call->data.args[0],
    .newfd_flags = O_CLOEXEC,
  };
  bool is_replaced = ioctl(listener, SECCOMP_IOCTL_NOTIF_ADDFD, &replacement) >= 0;
  close(fd);
  return is_replaced ? 0 : EACCES;
}

static void handle_next_call(int listener) {
  struct seccomp_notif call = {0};
  if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0) {
    if (errno != EINTR && errno != ENOENT) give_up();
    return;
  }
  struct seccomp_notif_resp reply = {.id = call.id};
  if (call.data.nr == SYS_connect) {
    reply.error = -replace_socket(listener, &call);
  } else {
    reply.error = -judge_attribute_call(call.data.nr, call.pid, call.data.args);
    if (reply.error == 0) reply.flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE;
  }
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &reply);
}

/* Reaps exited children. If the command is among them, this process exits with the same status. */
static void end_with_command(int unused) {
  int status, earlier_error = errno;
  for (pid_t child; (child = waitpid(-1, &status, WNOHANG)) > 0;) {
    if (child != command) continue;
    if (WIFEXITED(status)) _exit(WEXITSTATUS(status));
    signal(WTERMSIG(status), SIG_DFL);
    raise(WTERMSIG(status));
    _exit(128 + WTERMSIG(status));
  }
  errno = earlier_error;
}

/* Forks and returns true in the child, which runs the command. Returns false if notifications aren't supported. */
static bool supervise(void) {
  int listener = install_filter(SECCOMP_RET_USER_NOTIF, SECCOMP_FILTER_FLAG_NEW_LISTENER);
  if (listener < 0) return false;
  /* Adopt orphaned processes, so that they remain part of the command. */
  prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0);
  command = fork();
  if (command < 0) give_up();
  if (command == 0) return close(listener) == 0;
  /* The command receives these signals too, and may need time to exit. */
  const int endings[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};
  for (size_t at = 0; at < sizeof endings / sizeof *endings; at += 1) signal(endings[at], SIG_IGN);
  /* If a path such as /proc/thread-self/cwd is wrongly resolved in this process, it must not be writable. */
  if (chdir("/") != 0) give_up();
  signal(SIGCHLD, end_with_command);
  /* The command may have exited already. */
  end_with_command(SIGCHLD);
  for (;;) handle_next_call(listener);
}

#else
static bool supervise(void) { return false; }
#endif

void confine_process(void) {
  /* On an invalid socket, this only succeeds if we have inherited the filter. */
  if (setsockopt(-1, IPPROTO_TCP, 0, NULL, 0) == 0) return;
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) give_up();
  if (!confine_files(getenv("BARKSIM_CONFINE_WRITABLE"))) give_up();
  if (!supervise() && install_filter(SECCOMP_RET_ERRNO | EACCES, 0) != 0) give_up();
}
