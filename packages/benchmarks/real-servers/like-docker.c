/*
 * Usage: like-docker PROGRAM ARGUMENTS...
 *
 * Runs a program under a subset of Docker's default seccomp profile. It blocks the system calls that a supervisor or
 * server could use to control memory layout, namespaces, other processes or the machine.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#define REFUSE(call, error) \
  BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_##call, 0, 1), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | (error))

static struct sock_filter filter[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
    REFUSE(clone3, ENOSYS),
    REFUSE(get_mempolicy, EPERM),
    REFUSE(io_uring_setup, EPERM),
    REFUSE(kcmp, EPERM),
    REFUSE(mbind, EPERM),
    REFUSE(mount, EPERM),
    REFUSE(perf_event_open, EPERM),
    REFUSE(personality, EPERM),
    REFUSE(pidfd_getfd, EPERM),
    REFUSE(set_mempolicy, EPERM),
    REFUSE(setns, EPERM),
    REFUSE(unshare, EPERM),
    REFUSE(userfaultfd, EPERM),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
};

int main(int count, char **arguments) {
  if (count < 2) {
    fputs("usage: like-docker PROGRAM ARGUMENTS...\n", stderr);
    return 2;
  }
  struct sock_fprog program = {.len = sizeof filter / sizeof filter[0], .filter = filter};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0) {
    perror("like-docker: seccomp");
    return 1;
  }
  execv(arguments[1], arguments + 1);
  perror(arguments[1]);
  return 1;
}
