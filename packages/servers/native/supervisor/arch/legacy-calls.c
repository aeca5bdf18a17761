#include "arch/legacy-calls.h"

#ifdef SYS_open

#include <sched.h>

#include "core/tracee.h"
#include "files/counters.h"
#include "files/epoll.h"
#include "files/path-calls.h"
#include "files/polls.h"
#include "files/status.h"
#include "files/streams.h"
#include "tasks/processes.h"
#include "time/clock.h"
#include "time/timers.h"

long on_open(address_t name, int flags, mode_t mode) { return on_openat(AT_FDCWD, name, flags, mode); }
long on_creat(address_t name, mode_t mode) { return on_open(name, O_WRONLY | O_CREAT | O_TRUNC, mode); }
long on_stat(address_t name, address_t status) { return on_newfstatat(AT_FDCWD, name, status, 0); }
long on_lstat(address_t name, address_t status) { return on_newfstatat(AT_FDCWD, name, status, AT_SYMLINK_NOFOLLOW); }
long on_access(address_t name, int mode) { return on_faccessat(AT_FDCWD, name, mode); }
long on_readlink(address_t name, address_t buffer, int size) { return on_readlinkat(AT_FDCWD, name, buffer, size); }
long on_mkdir(address_t name, mode_t mode) { return on_mkdirat(AT_FDCWD, name, mode); }
long on_rmdir(address_t name) { return on_unlinkat(AT_FDCWD, name, AT_REMOVEDIR); }
long on_unlink(address_t name) { return on_unlinkat(AT_FDCWD, name, 0); }
long on_rename(address_t from, address_t to) { return on_renameat(AT_FDCWD, from, AT_FDCWD, to); }
long on_link(address_t from, address_t to) { return on_linkat(AT_FDCWD, from, AT_FDCWD, to, 0); }
long on_symlink(address_t target, address_t name) { return on_symlinkat(target, AT_FDCWD, name); }
long on_chmod(address_t name, mode_t mode) { return on_fchmodat(AT_FDCWD, name, mode); }
long on_utime(address_t name) { return on_utimensat(AT_FDCWD, name, 0, 0); }
long on_pipe(address_t fds) { return on_pipe2(fds, 0); }
long on_eventfd(unsigned value) { return on_eventfd2(value, 0); }
long on_epoll_create(void) { return on_epoll_create1(0); }
long on_pause(void) { return park(NULL, FAILS_WITH_EINTR); }
long on_alarm(unsigned seconds) { return howmany(set_alarm(seconds * SECOND, 0), SECOND); }
long on_fork(void) { return on_clone(SIGCHLD, 0, 0); }
long on_vfork(void) { return on_clone(CLONE_VM | CLONE_VFORK | SIGCHLD, 0, 0); }
long on_getpgrp(void) { return on_getpgid(0); }

long on_epoll_wait(int fd, address_t events, int capacity, int millis) {
  return on_epoll_pwait(fd, events, capacity, millis, 0);
}

long on_poll(address_t fds, unsigned count, int millis) {
  set_timeout_millis(millis);
  return on_ppoll(fds, count, 0, 0);
}

long on_select(int count, address_t readable, address_t writable, address_t urgent, address_t timeout) {
  if (timeout != 0) {
    struct timeval left;
    TRY(READ(timeout, left));
    /* Unlike other calls, select accepts a microsecond value of more than one second. */
    ldiv_t seconds = ldiv(left.tv_usec, SECOND / MICROSECOND);
    if (__builtin_add_overflow(left.tv_sec, seconds.quot, &left.tv_sec)) return -EINVAL;
    left.tv_usec = seconds.rem;
    TRY(nanos_of_timeval(left));
    set_timeout(nanos_of_timeval(left));
    left = timeval_of(nanos_until(current->call.deadline_nanos));
    WRITE(timeout, left);
  }
  return on_pselect6(count, readable, writable, urgent, 0, 0);
}

long on_time(address_t result) {
  time_t seconds = read_clock_in_call(CLOCK_REALTIME) / SECOND;
  TRY(WRITE_OPTIONAL(result, seconds));
  return seconds;
}

#endif
