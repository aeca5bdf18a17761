/* Waiting. Included by ../calls.c. */

static int watch(int set, int operation, int fd, int events) {
  return epoll_ctl(set, operation, fd, &(struct epoll_event){events, {.fd = fd}});
}

static int next_ready(int set) {
  struct epoll_event event;
  return epoll_wait(set, &event, 1, 1) == 1 ? 1000 * event.data.fd + event.events : 0;
}

CASE(epoll) {
  int set = epoll_create1(0);
  int outer = epoll_create1(0);
  int counter = eventfd(0, EFD_SEMAPHORE);
  pipe(ends);
  SHOW(watch(set, EPOLL_CTL_ADD, creat("a", 0600), EPOLLIN));
  SHOW(watch(set, EPOLL_CTL_MOD, counter, EPOLLIN));
  SHOW(watch(set, EPOLL_CTL_ADD, counter, EPOLLIN | EPOLLET), next_ready(set));
  SHOW(watch(set, EPOLL_CTL_ADD, counter, EPOLLIN));
  SHOW(eventfd_write(counter, 3), next_ready(set));
  SHOW(read(counter, text, 8), next_ready(set));
  SHOW(eventfd_write(counter, 1), next_ready(set));
  SHOW(watch(set, EPOLL_CTL_MOD, counter, EPOLLIN | EPOLLONESHOT), next_ready(set));
  SHOW(eventfd_write(counter, 1), next_ready(set));
  watch(set, EPOLL_CTL_MOD, counter, EPOLLIN);
  watch(set, EPOLL_CTL_ADD, ends[1], EPOLLOUT);
  SHOW(next_ready(set) + next_ready(set));
  SHOW(watch(outer, EPOLL_CTL_ADD, set, EPOLLIN), next_ready(outer));
  SHOW(watch(set, EPOLL_CTL_ADD, outer, EPOLLIN));
  int copy = dup(counter);
  SHOW(watch(set, EPOLL_CTL_DEL, ends[1], 0), close(counter), next_ready(set));
  SHOW(close(copy), next_ready(set));
  SHOW(watch(set, EPOLL_CTL_ADD, ends[0], EPOLLET), close(ends[1]), next_ready(set));
}

static void *write_later(void *unused) {
  usleep(10000);
  return (void *)write(ends[1], "a", 1);
}

CASE(select) {
  pipe(ends);
  fd_set readable = {0}, writable = {0};
  struct timeval timeout = {0, 1000};
  FD_SET(ends[0], &readable);
  SHOW(select(10, &readable, NULL, NULL, &timeout));
  SHOW(FD_ISSET(ends[0], &readable) + timeout.tv_usec);
  FD_SET(ends[0], &readable);
  start_thread(write_later);
  SHOW(select(10, &readable, NULL, NULL, NULL));
  FD_SET(ends[1], &writable);
  SHOW(select(10, &readable, &writable, NULL, NULL));
  FD_SET(9, &readable);
  SHOW(select(10, &readable, NULL, NULL, NULL));
}

CASE(clocks) {
  long start = nanos_on(CLOCK_MONOTONIC);
  SHOW(nanosleep(&MILLISECOND, NULL), nanos_on(CLOCK_MONOTONIC) - start >= 1000000);
  SHOW(nanosleep(&(struct timespec){0, -1}, NULL));
  long end = nanos_on(CLOCK_REALTIME) + 2000000;
  clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &(struct timespec){end / 1000000000, end % 1000000000}, NULL);
  SHOW(nanos_on(CLOCK_REALTIME) >= end);
  while (nanos_on(CLOCK_REALTIME) < end + 20000000) {}
  int timer = timerfd_create(CLOCK_MONOTONIC, 0);
  uint64_t count;
  SHOW(timerfd_settime(timer, 0, &(struct itimerspec){MILLISECOND, MILLISECOND}, NULL), read(timer, &count, 8));
  SHOW(usleep(5000), read(timer, &count, 8), count >= 4);
  SHOW(timerfd_settime(timer, 0, &(struct itimerspec){0}, NULL), events_of(timer, 2));
  SHOW(alarm(1000), alarm(0) > 0);
}

CASE(select_beyond_the_set) {
  fd_set *set = memset(large, 0xff, sizeof large);
  pipe(ends);
  FD_ZERO(set);
  FD_SET(ends[1], set);
  SHOW(select(1 << 20, NULL, set, NULL, NULL));
  SHOW(large[sizeof *set] != 0);
}

CASE(invalid_times) {
  SHOW(timerfd_settime(timerfd_create(CLOCK_MONOTONIC, 0), 0, &(struct itimerspec){{1}, {INT64_MIN}}, NULL));
  SHOW(setitimer(ITIMER_REAL, &(struct itimerval){{0, INT64_MAX}}, NULL));
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, INT64_MAX}, sizeof(struct timeval)));
  SHOW(select(0, NULL, NULL, NULL, &(struct timeval){-1}));
}
