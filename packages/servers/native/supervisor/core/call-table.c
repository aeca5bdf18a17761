#include "core/call-table.h"

#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdarg.h>
#include <sys/mman.h>
#include <sys/prctl.h>

#include "arch/legacy-calls.h"
#include "core/machine.h"
#include "core/random.h"
#include "core/tracee.h"
#include "disk/disk.h"
#include "files/counters.h"
#include "files/epoll.h"
#include "files/path-calls.h"
#include "files/polls.h"
#include "files/status.h"
#include "files/streams.h"
#include "files/transfers.h"
#include "network/sockets.h"
#include "tasks/futexes.h"
#include "tasks/memory.h"
#include "tasks/processes.h"
#include "tasks/programs.h"
#include "tasks/signals.h"
#include "time/clock.h"
#include "time/timers.h"

/* Older headers lack these. They have the same numbers on all architectures. */
#ifndef SYS_epoll_pwait2
#define SYS_epoll_pwait2 441
#endif
#ifndef SYS_fchmodat2
#define SYS_fchmodat2 452
#endif

/* Handlers declare only the arguments they need. The cast works because all integer types use the same registers. */
typedef long handler_t(long, long, long, long, long, long);

struct policy {
  const char *name;
  /* The seccomp action, or 0 for a refused call. */
  uint32_t action;
  void (*handler)(void);
};

/* The call goes straight to the kernel, because it can't block and reveals nothing about the real machine. */
#define KERNEL(name) [SYS_##name] = {#name, SECCOMP_RET_ALLOW}
/* The thread stops, and a handler determines the result. */
#define HANDLED(name) HANDLED_BY(name, on_##name)
#define HANDLED_BY(name, handler) [SYS_##name] = {#name, SECCOMP_RET_TRACE, (void (*)(void))handler}
/* The call does nothing and returns 0, without stopping the thread. */
#define IGNORED(name) FAILS(name, 0)
/* The call fails without stopping the thread. It also fails on some real machines, so programs have a fallback. */
#define FAILS(name, error) [SYS_##name] = {#name, SECCOMP_RET_ERRNO | error}
/* The call fails with ENOSYS and is reported. Calls missing from the table are reported too, but by number. */
#define REFUSED(name) [SYS_##name] = {#name}

static const struct policy POLICIES[] = {
  /* Time */
  HANDLED(clock_gettime), HANDLED(clock_getres), HANDLED(gettimeofday), HANDLED(times), HANDLED(nanosleep),
  HANDLED(clock_nanosleep), HANDLED(sched_yield), HANDLED(getitimer), HANDLED(setitimer), HANDLED(timer_create),
  HANDLED(timer_gettime), HANDLED(timer_settime), HANDLED(timer_delete), HANDLED(timerfd_create),
  HANDLED(timerfd_gettime), HANDLED(timerfd_settime),
  IGNORED(timer_getoverrun),
  REFUSED(clock_settime), REFUSED(settimeofday), REFUSED(adjtimex), REFUSED(clock_adjtime),

  /* Memory */
  KERNEL(munmap), KERNEL(mprotect), KERNEL(madvise),
  HANDLED(brk), HANDLED(mmap), HANDLED(mremap), HANDLED(memfd_create), HANDLED(shmget), HANDLED(shmat), HANDLED(shmdt),
  HANDLED(shmctl),
  IGNORED(mlock), IGNORED(mlock2), IGNORED(munlock), IGNORED(mlockall), IGNORED(munlockall),
  FAILS(membarrier, ENOSYS), FAILS(mincore, ENOSYS), FAILS(get_mempolicy, ENOSYS), FAILS(set_mempolicy, ENOSYS),
  FAILS(mbind, ENOSYS), FAILS(pkey_alloc, ENOSYS), FAILS(userfaultfd, ENOSYS),
  REFUSED(process_vm_readv), REFUSED(process_vm_writev), REFUSED(move_pages), REFUSED(remap_file_pages),

  /* Threads and processes */
  HANDLED(clone), HANDLED(execve), HANDLED_BY(exit, on_exit_thread), HANDLED(exit_group), HANDLED(wait4),
  HANDLED(waitid), HANDLED(futex), HANDLED(set_tid_address), HANDLED(getpid), HANDLED(gettid), HANDLED(getppid),
  HANDLED(getpgid), HANDLED(setpgid), HANDLED(getsid), HANDLED(setsid), HANDLED(prctl),
  KERNEL(set_robust_list),
  FAILS(clone3, ENOSYS), FAILS(rseq, ENOSYS), FAILS(pidfd_open, ENOSYS), FAILS(personality, EPERM),
  REFUSED(execveat), REFUSED(ptrace), REFUSED(seccomp), REFUSED(unshare), REFUSED(setns), REFUSED(semget),
  REFUSED(msgget), REFUSED(mq_open), REFUSED(get_robust_list),

  /* Signals */
  KERNEL(rt_sigaction), KERNEL(rt_sigprocmask), KERNEL(rt_sigreturn), KERNEL(rt_sigpending), KERNEL(sigaltstack),
  HANDLED(kill), HANDLED(tkill), HANDLED(tgkill), HANDLED(rt_sigsuspend), HANDLED(rt_sigtimedwait), HANDLED(signalfd4),
  REFUSED(rt_sigqueueinfo), REFUSED(rt_tgsigqueueinfo), REFUSED(pidfd_send_signal),

  /* Descriptors */
  HANDLED(close), HANDLED(close_range), HANDLED(dup), HANDLED(dup3), HANDLED(fcntl), HANDLED(ioctl), HANDLED(pipe2),
  HANDLED(eventfd2), HANDLED(ppoll), HANDLED(pselect6), HANDLED(epoll_create1), HANDLED(epoll_ctl),
  HANDLED(epoll_pwait), HANDLED(epoll_pwait2),

  /* Reads, writes and syncs */
  KERNEL(lseek),
  HANDLED_BY(pread64, read_from_disk), HANDLED_BY(preadv, read_from_disk),
  HANDLED(read), HANDLED(readv), HANDLED(write), HANDLED(writev), HANDLED(pwrite64), HANDLED(pwritev),
  HANDLED(ftruncate), HANDLED(fallocate), HANDLED(fsync), HANDLED(fdatasync), HANDLED(sync),
  HANDLED_BY(syncfs, on_sync), HANDLED(msync), HANDLED(flock), HANDLED(sendfile),
  IGNORED(fadvise64), IGNORED(readahead), IGNORED(sync_file_range),
  FAILS(preadv2, ENOSYS), FAILS(pwritev2, ENOSYS), FAILS(copy_file_range, ENOSYS), FAILS(splice, EINVAL),
  FAILS(io_uring_setup, ENOSYS),
  REFUSED(io_setup), REFUSED(tee), REFUSED(vmsplice),

  /* Paths */
  KERNEL(fchdir),
  HANDLED(openat), HANDLED(mkdirat), HANDLED(symlinkat), HANDLED(linkat), HANDLED(unlinkat), HANDLED(renameat),
  HANDLED(renameat2), HANDLED(truncate), HANDLED(fchmod), HANDLED(fchmodat), HANDLED(utimensat), HANDLED(faccessat),
  HANDLED(faccessat2), HANDLED(readlinkat), HANDLED(chdir), HANDLED(getcwd), HANDLED(umask), HANDLED(newfstatat),
  HANDLED(fstat), HANDLED(statfs), HANDLED(fstatfs), HANDLED(getdents64),
  IGNORED(fchown), IGNORED(fchownat), IGNORED(listxattr), IGNORED(llistxattr), IGNORED(flistxattr),
  FAILS(statx, ENOSYS), FAILS(openat2, ENOSYS), FAILS(fchmodat2, ENOSYS), FAILS(getxattr, ENOTSUP),
  FAILS(lgetxattr, ENOTSUP), FAILS(fgetxattr, ENOTSUP), FAILS(setxattr, ENOTSUP), FAILS(lsetxattr, ENOTSUP),
  FAILS(fsetxattr, ENOTSUP), FAILS(removexattr, ENOTSUP), FAILS(lremovexattr, ENOTSUP), FAILS(fremovexattr, ENOTSUP),
  REFUSED(mknodat), REFUSED(inotify_init1), REFUSED(fanotify_init), REFUSED(name_to_handle_at), REFUSED(chroot),
  REFUSED(mount),

  /* Sockets */
  HANDLED(socket), HANDLED(socketpair), HANDLED(bind), HANDLED(listen), HANDLED(accept), HANDLED(accept4),
  HANDLED(connect), HANDLED(shutdown), HANDLED(getsockname), HANDLED(getpeername), HANDLED(getsockopt),
  HANDLED(setsockopt), HANDLED(recvfrom), HANDLED(recvmsg), HANDLED(sendto), HANDLED(sendmsg),
  HANDLED(recvmmsg), HANDLED(sendmmsg),

  /* The machine and its user */
  KERNEL(sched_get_priority_min), KERNEL(sched_get_priority_max),
  HANDLED(getrandom), HANDLED(uname), HANDLED(sysinfo), HANDLED(getrusage), HANDLED(getcpu), HANDLED(getpriority),
  HANDLED(sched_getaffinity), HANDLED(sched_getparam), HANDLED(prlimit64), HANDLED(getrlimit), HANDLED(setrlimit),
  HANDLED(getuid), HANDLED_BY(geteuid, on_getuid), HANDLED_BY(getgid, on_getuid), HANDLED_BY(getegid, on_getuid),
  HANDLED(getresuid), HANDLED_BY(getresgid, on_getresuid), HANDLED(setuid), HANDLED_BY(setgid, on_setuid),
  HANDLED(setreuid), HANDLED_BY(setregid, on_setreuid), HANDLED(setresuid), HANDLED_BY(setresgid, on_setresuid),
  IGNORED(setpriority), IGNORED(sched_setaffinity), IGNORED(sched_getscheduler), IGNORED(sched_setscheduler),
  IGNORED(sched_setparam), IGNORED(ioprio_get), IGNORED(ioprio_set), IGNORED(getgroups),
  FAILS(setgroups, EPERM), FAILS(capget, ENOSYS), FAILS(capset, EPERM), FAILS(perf_event_open, ENOSYS),
  REFUSED(sethostname), REFUSED(syslog), REFUSED(bpf), REFUSED(keyctl), REFUSED(sched_getattr), REFUSED(sched_setattr),

#ifdef SYS_arch_prctl
  KERNEL(arch_prctl),
#endif

#ifdef SYS_open
  /* Legacy calls (see arch/legacy-calls.h) */
  HANDLED(open), HANDLED(creat), HANDLED(stat), HANDLED(lstat), HANDLED(access), HANDLED(readlink), HANDLED(mkdir),
  HANDLED(rmdir), HANDLED(unlink), HANDLED(rename), HANDLED(link), HANDLED(symlink), HANDLED(chmod), HANDLED(utime),
  HANDLED_BY(utimes, on_utime), HANDLED(pipe), HANDLED_BY(dup2, on_dup), HANDLED(eventfd), HANDLED(epoll_create),
  HANDLED(epoll_wait), HANDLED(poll), HANDLED(select), HANDLED(pause), HANDLED(alarm), HANDLED(time), HANDLED(fork),
  HANDLED(vfork), HANDLED(getpgrp),
  IGNORED(chown), IGNORED(lchown),
  REFUSED(getdents), REFUSED(mknod), REFUSED(inotify_init), REFUSED(signalfd), REFUSED(futimesat),
#endif
};

bool always_stops(long number) { return POLICIES[number].handler != NULL && number != SYS_mmap; }

const char *name_of_call(long number) {
  static char text[32];
  if ((size_t)number < COUNT_OF(POLICIES) && POLICIES[number].name != NULL) return POLICIES[number].name;
  snprintf(text, sizeof text, "number %ld", number);
  return text;
}

long handle_call(void) {
  size_t number = current->call.number;
  const long *args = current->call.args;
  if (number >= COUNT_OF(POLICIES) || POLICIES[number].handler == NULL)
    return refuse(ENOSYS, "%s", name_of_call(number));
  return ((handler_t *)POLICIES[number].handler)(args[0], args[1], args[2], args[3], args[4], args[5]);
}

/* ---- The filter ---- */

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define RETURN(action) BPF_STMT(BPF_RET, action)

static const struct sock_filter FILTER_START[] = {
  /* Trap other ABIs, which use different call numbers. */
  LOAD(arch),
  BPF_JUMP(BPF_JMP | BPF_JEQ, ARCH_AUDIT, 1, 0),
  RETURN(SECCOMP_RET_TRAP),
  /* Let private fixed-address mappings through without a stop. The dynamic linker makes several per library. */
  LOAD(nr),
  BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_mmap, 0, 5),
  LOAD(args[3]),
  BPF_STMT(BPF_ALU | BPF_AND, MAP_FIXED | MAP_SHARED | MAP_HUGETLB),
  BPF_JUMP(BPF_JMP | BPF_JEQ, MAP_FIXED, 0, 1),
  RETURN(SECCOMP_RET_ALLOW),
  RETURN(SECCOMP_RET_TRACE),
};

/* Refused calls raise SIGSYS because, unlike a ptrace stop, that takes precedence over a container's filter. */
static uint32_t action_of(size_t number) {
  return number < COUNT_OF(POLICIES) && POLICIES[number].action != 0 ? POLICIES[number].action : SECCOMP_RET_TRAP;
}

bool install_filter(void) {
  struct sock_filter filter[COUNT_OF(FILTER_START) + 2 * COUNT_OF(POLICIES) + 1];
  struct sock_filter *end = mempcpy(filter, FILTER_START, sizeof FILTER_START);
  for (size_t number = 0; number < COUNT_OF(POLICIES); number += 1) {
    if (action_of(number) == action_of(number + 1)) continue;
    *end++ = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JGT, number, 1, 0);
    *end++ = (struct sock_filter)RETURN(action_of(number));
  }
  *end++ = (struct sock_filter)RETURN(SECCOMP_RET_TRAP);
  struct sock_fprog program = {end - filter, filter};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) < 0) return false;
  /* Without the flag, older kernels flush the branch predictor at each stop. */
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program) == 0;
}

/* ---- Refusals ---- */

enum { MAX_REFUSALS = 64, REFUSAL_BYTES = 80 };

static char refusals[MAX_REFUSALS][REFUSAL_BYTES];
static int refusal_count;

void reset_refusals(void) { refusal_count = 0; }

long refuse(int error, const char *format, ...) {
  if (refusal_count == MAX_REFUSALS) return -error;
  char *text = refusals[refusal_count];
  va_list values;
  va_start(values, format);
  vsnprintf(text, REFUSAL_BYTES, format, values);
  va_end(values);
  for (int i = 0; i < refusal_count; i += 1)
    if (strcmp(refusals[i], text) == 0) return -error;
  refusal_count += 1;
  reply_with(RECORD_REFUSED, 0, text, strlen(text));
  dprintf(STDERR_FILENO, "barksim does not support the system call %s\n", text);
  reply(RECORD_PRINTS, 0);
  return -error;
}

bool refuse_trapped_call(void) {
  siginfo_t info;
  if (ptrace(PTRACE_GETSIGINFO, current->tid, 0, &info) < 0 || info.si_code <= 0) return false;
  current->registers = read_registers();
  if (info.si_arch == ARCH_AUDIT) set_result(refuse(ENOSYS, "%s", name_of_call(info.si_syscall)));
  else set_result(refuse(ENOSYS, "number %d of another ABI", info.si_syscall));
  return true;
}
