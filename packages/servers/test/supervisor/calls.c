/*
 * Each case prints the same under the supervisor as on the real kernel, in an empty folder. No output depends on the
 * order of threads: a sleep only makes it likely that another thread is waiting already.
 */
#include "cases.h"

#include <linux/futex.h>
#include <netinet/tcp.h>
#include <semaphore.h>
#include <spawn.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/sendfile.h>
#include <sys/signalfd.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>

static const struct timespec MILLISECOND = {0, 1000000};

static char text[256];
static char large[3 << 20];
static int ends[2];
static int number;
static struct stat status;

static int events_of(int fd, int millis) {
  struct pollfd entry = {fd, POLLIN | POLLRDHUP | (millis == 0 ? POLLOUT : 0)};
  poll(&entry, 1, millis);
  return entry.revents;
}

static int status_of(pid_t child) { return waitpid(child, &number, 0) == child ? number : -1; }

static long nanos_on(int clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000000000 + now.tv_nsec;
}

/* ---- Files ---- */

CASE(files) {
  int fd = SHOW(open("a", O_RDWR | O_CREAT | O_EXCL | O_DSYNC, 0600));
  SHOW(open("a", O_RDWR | O_CREAT | O_EXCL, 0600));
  SHOW(writev(fd, (struct iovec[]){{"ab", 2}, {"cd", 2}}, 2));
  SHOW(pwrite(fd, "X", 1, 1));
  SHOW(lseek(fd, 0, SEEK_SET));
  SHOW(fcntl(fd, F_SETFL, O_APPEND));
  SHOW(write(fd, "e", 1));
  SHOW(fsync(fd));
  SHOW(read(open("a", O_RDONLY), text, sizeof text));
  puts(text);
  SHOW(write(open("a", O_RDONLY), "f", 1));
  SHOW(posix_fallocate(open("a", O_RDWR), 0, 10000));
  SHOW(fstat(fd, &status), status.st_size);
  SHOW(truncate("a", 2), stat("a", &status), status.st_size);
  SHOW(fchmod(fd, 0640), stat("a", &status), status.st_mode);
  SHOW(status.st_uid == geteuid());
  SHOW(umask(027), fstat(creat("b", 0777), &status), status.st_mode);
  SHOW(unlink("a"), fstat(fd, &status), status.st_nlink);
  SHOW(write(open("/dev/null", O_WRONLY | O_TRUNC), "g", 1));
}

CASE(paths) {
  SHOW(mkdir("a", 0700), mkdir("a/b/", 0700));
  SHOW(mkdir("a", 0700));
  SHOW(mkdir("x/y", 0700));
  SHOW(symlink("a/b", "link"), creat("link/../file", 0600));
  SHOW(access("a//./file", R_OK));
  SHOW(access("a/file/", F_OK));
  SHOW(access("a/file/..", F_OK));
  SHOW(access("", F_OK));
  SHOW(open("link", O_NOFOLLOW));
  SHOW(symlink("loop", "loop"), open("loop", O_RDONLY));
  SHOW(symlink("new", "dangling"), creat("dangling", 0600), access("new", F_OK));
  SHOW(readlink("link", text, 2));
  SHOW(readlink("a", text, sizeof text));
  SHOW(symlink(realpath("a", NULL), "absolute"), access("absolute/file", F_OK));
  int folder = open("a", O_DIRECTORY);
  SHOW(rename("a", "c"), linkat(folder, "file", folder, "b/twin", 0));
  SHOW(stat("c/file", &status), status.st_nlink);
  SHOW(renameat2(folder, "file", AT_FDCWD, "new", RENAME_NOREPLACE));
  SHOW(rmdir("c"));
  SHOW(unlink("c"));
  SHOW(fchdir(folder), chdir("b"), unlink("twin"));
  puts(strrchr(getcwd(text, sizeof text), '/'));
  SHOW(strcmp(realpath("/proc/self/cwd", NULL), text));
  SHOW(chdir("/../.."), strcmp(getcwd(text, sizeof text), "/"));
  SHOW(access("usr", F_OK));
}

static int count_entries(DIR *folder) {
  int count = 0;
  while (readdir(folder) != NULL) count += 1;
  return count;
}

CASE(directories) {
  for (int i = 0; i < 200; i += 1) {
    sprintf(text, "%0200d", i);
    symlink("target", text);
  }
  DIR *folder = opendir(".");
  readdir(folder);
  long position = telldir(folder);
  SHOW(count_entries(folder));
  SHOW(seekdir(folder, position), count_entries(folder));
  rewinddir(folder);
  for (struct dirent *entry; (entry = readdir(folder)) != NULL;) unlink(entry->d_name);
  SHOW(rewinddir(folder), count_entries(folder));
}

CASE(locks) {
  int fd = creat("a", 0600);
  struct flock lock = {.l_type = F_WRLCK};
  SHOW(flock(fd, LOCK_EX));
  SHOW(fcntl(fd, F_SETLK, &lock));
  pipe(ends);
  pid_t child = fork();
  if (child == 0) {
    SHOW(flock(open("a", O_RDWR), LOCK_EX | LOCK_NB));
    SHOW(fcntl(fd, F_GETLK, &lock), lock.l_pid == getppid());
    write(ends[1], "", 1);
    exit(SHOW(fcntl(fd, F_SETLKW, &lock)));
  }
  read(ends[0], text, 1);
  usleep(1000);
  SHOW(close(fd), status_of(child));
}

CASE(descriptors) {
  pipe2(ends, O_CLOEXEC);
  int copy = SHOW(dup(ends[1]));
  SHOW(fcntl(copy, F_GETFD));
  SHOW(fcntl(copy, F_DUPFD_CLOEXEC, 20));
  SHOW(fcntl(20, F_GETFD));
  SHOW(dup2(20, 20));
  SHOW(dup2(99, 20));
  SHOW(ioctl(20, FIONBIO, &(int){1}), fcntl(copy, F_GETFL));
  SHOW(close(ends[1]), close(copy), events_of(ends[0], 0));
  SHOW(dup2(0, 20), events_of(ends[0], 0));
  SHOW(close(copy));
  SHOW(events_of(copy, 0));
  SHOW(isatty(ends[0]));
}

/* ---- Pipes and sockets ---- */

static void *write_large(void *unused) {
  memset(large, 7, sizeof large);
  long count = writev(ends[1], (struct iovec[]){{large, 5}, {large + 5, sizeof large - 5}}, 2);
  close(ends[1]);
  return (void *)count;
}

CASE(pipes) {
  pipe2(ends, O_NONBLOCK);
  SHOW(read(ends[0], text, 1));
  SHOW(read(ends[1], text, 1));
  SHOW(lseek(ends[0], 0, SEEK_CUR));
  SHOW(recv(ends[0], text, 1, 0));
  SHOW(fstat(ends[0], &status), status.st_mode);
  SHOW(write(ends[1], "abc", 3), ioctl(ends[0], FIONREAD, &number), number);
  while (write(ends[1], large, 4096) > 0) {}
  SHOW(events_of(ends[1], 0));
  close(ends[0]);
  if (fork() == 0) exit(write(ends[1], "a", 1));
  SHOW(wait(&number), number);
  pipe(ends);
  pthread_t writer = start_thread(write_large);
  long total = 0;
  for (long count; (count = read(ends[0], (char[50000]){0}, 50000)) > 0;) total += count;
  SHOW(total);
  SHOW(pthread_join(writer, (void **)&total), total);
}

CASE(unix_sockets) {
  struct sockaddr_un name = {AF_UNIX, "socket"}, alias = {AF_UNIX, "./socket"};
  int listener = socket(AF_UNIX, SOCK_STREAM, 0);
  int client = socket(AF_UNIX, SOCK_STREAM, 0);
  SHOW(connect(client, &name, sizeof name));
  SHOW(bind(listener, &name, sizeof name));
  SHOW(bind(client, &name, sizeof name));
  SHOW(connect(client, &name, sizeof name));
  SHOW(listen(listener, 1), connect(client, &alias, sizeof alias));
  SHOW(stat("socket", &status), S_ISSOCK(status.st_mode));
  SHOW(close(accept(listener, NULL, NULL)), events_of(client, 0));
  SHOW(send(client, "a", 1, MSG_NOSIGNAL));
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
  start_thread(write_large);
  char *copy = malloc(sizeof large + 1);
  SHOW(recv(ends[0], copy, sizeof large + 1, MSG_WAITALL));
  SHOW(memcmp(copy, large, sizeof large));
}

static int option_of(int fd, int level, int option) {
  return getsockopt(fd, level, option, &number, &(socklen_t){sizeof number}) < 0 ? -1 : number;
}

CASE(tcp) {
  struct sockaddr_in name = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}}, peer;
  socklen_t length = sizeof name;
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  int client = socket(AF_INET, SOCK_STREAM, 0);
  int refused = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  SHOW(events_of(client, 0));
  SHOW(read(client, text, 1));
  SHOW(bind(listener, &name, length), getsockname(listener, &name, &length));
  SHOW(connect(refused, &name, length));
  SHOW(events_of(refused, -1) & POLLERR);
  SHOW(option_of(refused, SOL_SOCKET, SO_ERROR));
  SHOW(option_of(refused, SOL_SOCKET, SO_ERROR));
  SHOW(listen(listener, 1), bind(client, &name, length));
  SHOW(connect(client, &name, length));
  SHOW(connect(client, &name, length));
  int server = SHOW(accept4(listener, &peer, &length, SOCK_NONBLOCK));
  SHOW(getsockname(client, &name, &length), memcmp(&name, &peer, length));
  SHOW(setsockopt(server, IPPROTO_TCP, TCP_NODELAY, &(int){1}, 4), option_of(server, IPPROTO_TCP, TCP_NODELAY));
  SHOW(read(server, text, 1));
  SHOW(sendmsg(server, &(struct msghdr){.msg_iov = &(struct iovec){"abc", 3}, .msg_iovlen = 1}, 0));
  SHOW(recv(client, text, 2, MSG_PEEK));
  SHOW(recvmsg(client, &(struct msghdr){.msg_iov = &(struct iovec){text, 9}, .msg_iovlen = 1}, 0));
  SHOW(shutdown(client, SHUT_WR), events_of(server, -1));
  SHOW(read(server, text, 1));
  SHOW(write(server, "d", 1), read(client, text, 9));
  setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 1000}, sizeof(struct timeval));
  SHOW(read(client, text, 1));
  SHOW(shutdown(listener, SHUT_RDWR), accept(listener, NULL, NULL));
}

CASE(sendfile) {
  int file = open("a", O_RDWR | O_CREAT, 0600);
  pwrite(file, "abcde", 5, 0);
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
  off_t offset = 3;
  SHOW(sendfile(ends[1], file, &offset, 9));
  SHOW(sendfile(ends[1], file, &offset, 9));
  SHOW(sendfile(ends[1], file, NULL, 2), lseek(file, 0, SEEK_CUR));
  printf("%.*s\n", (int)read(ends[0], text, 9), text);
  ftruncate(file, sizeof large);
  if (fork() == 0) exit(recv(ends[0], large, sizeof large - offset, MSG_WAITALL) < 0);
  SHOW(sendfile(ends[1], file, &offset, sizeof large));
  SHOW(wait(NULL), offset);
}

CASE(datagram_sockets) {
  struct sockaddr_in name = {AF_INET, htons(9), {htonl(INADDR_LOOPBACK)}};
  int fd = socket(AF_INET, SOCK_DGRAM, 0);
  SHOW(option_of(fd, SOL_SOCKET, SO_TYPE));
  SHOW(option_of(fd, SOL_SOCKET, SO_PROTOCOL));
  SHOW(listen(fd, 1));
  SHOW(events_of(fd, 0));
  SHOW(recv(fd, text, 1, MSG_DONTWAIT));
  SHOW(connect(fd, &name, sizeof name));
  SHOW(getsockname(fd, &name, &(socklen_t){sizeof name}), name.sin_addr.s_addr);
  struct sockaddr_un missing = {AF_UNIX, "log"};
  fd = socket(AF_UNIX, SOCK_DGRAM, 0);
  SHOW(bind(fd, &missing, sizeof missing.sun_family));
  SHOW(connect(fd, &missing, sizeof missing));
}

/* ---- Waiting ---- */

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

/* ---- Signals ---- */

static volatile int handled, sender;

static void note_signal(int signal, siginfo_t *info, void *context) {
  handled += 1;
  sender = info->si_pid;
}

static void handle(int signal, int flags) {
  sigaction(signal, &(struct sigaction){.sa_sigaction = note_signal, .sa_flags = SA_SIGINFO | flags}, NULL);
}

static sigset_t block(int signal) {
  sigset_t set = {0};
  sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, NULL);
  return set;
}

CASE(signals) {
  handle(SIGUSR1, 0);
  SHOW(kill(getpid(), SIGUSR1), handled);
  SHOW(sender == getpid());
  sigset_t set = block(SIGUSR1), none = {0};
  SHOW(raise(SIGUSR1), usleep(1000), handled);
  SHOW(sigsuspend(&none));
  SHOW(raise(SIGUSR1), handled);
  SHOW(ppoll(NULL, 0, NULL, &none));
  SHOW(sigtimedwait(&set, NULL, &MILLISECOND));
  pid_t child = fork();
  if (child == 0) exit(usleep(1000) + kill(getppid(), SIGUSR1));
  struct signalfd_siginfo record;
  SHOW(read(signalfd(-1, &set, 0), &record, sizeof record), record.ssi_pid == child);
  timer_t timer;
  siginfo_t info;
  timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_signo = SIGUSR1, .sigev_value.sival_int = 7}, &timer);
  timer_settime(timer, 0, &(struct itimerspec){.it_value = MILLISECOND}, NULL);
  SHOW(sigwaitinfo(&set, &info), info.si_int);
  SHOW(handled);
}

CASE(interruptions) {
  pipe(ends);
  handle(SIGALRM, 0);
  setitimer(ITIMER_REAL, &(struct itimerval){{0, 2000}, {0, 2000}}, NULL);
  SHOW(read(ends[0], text, 1));
  handle(SIGALRM, SA_RESTART);
  SHOW(pause());
  SHOW(sleep(1000) > 0);
  SHOW(poll(NULL, 0, -1));
  start_thread(write_later);
  SHOW(read(ends[0], text, 1));
  signal(SIGALRM, SIG_IGN);
  if (fork() == 0) exit(0);
  SHOW(usleep(10000));
}

/* ---- Threads, processes and memory ---- */

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_barrier_t barrier;
static pthread_t first_thread;

static void *increment(void *unused) {
  pthread_barrier_wait(&barrier);
  pthread_mutex_lock(&mutex);
  int old = number;
  sched_yield();
  number = old + 1;
  pthread_mutex_unlock(&mutex);
  return NULL;
}

static void *join_first(void *unused) { return (void *)SHOW(pthread_join(first_thread, NULL)); }

CASE(threads) {
  pthread_t threads[8];
  pthread_barrier_init(&barrier, NULL, 8);
  for (int i = 0; i < 8; i += 1) threads[i] = start_thread(increment);
  for (int i = 0; i < 8; i += 1) pthread_join(threads[i], NULL);
  SHOW(number);
  SHOW(syscall(SYS_futex, &number, FUTEX_WAIT, 0, NULL));
  SHOW(syscall(SYS_futex, &number, FUTEX_WAIT, number, &MILLISECOND));
  SHOW(syscall(SYS_futex, &number, FUTEX_WAKE, 1));
  first_thread = pthread_self();
  SHOW(pthread_getattr_np(first_thread, &(pthread_attr_t){0}));
  start_thread(join_first);
  pthread_exit(NULL);
}

static void *wait_forever(void *unused) { return (void *)(long)pause(); }

static pid_t fork_two_threads(void) {
  pid_t child = fork();
  if (child == 0) pthread_join(start_thread(wait_forever), NULL);
  usleep(1000);
  return child;
}

CASE(processes) {
  SHOW(wait(NULL));
  pid_t child = fork_two_threads();
  SHOW(waitpid(child, NULL, WNOHANG));
  SHOW(setpgid(child, 0), kill(-child, SIGTERM));
  siginfo_t info;
  SHOW(waitid(P_PID, child, &info, WEXITED | WNOWAIT), info.si_status);
  SHOW(kill(child, 0));
  SHOW(status_of(child));
  SHOW(kill(child, 0));
  child = fork_two_threads();
  SHOW(kill(child, SIGKILL), status_of(child));
  signal(SIGCHLD, SIG_IGN);
  if (fork() == 0) exit(0);
  SHOW(wait(NULL));
}

CASE(programs) {
  pid_t child;
  SHOW(posix_spawn(&child, "missing", NULL, NULL, (char *[]){"missing", NULL}, environ));
  int script = creat("script", 0700);
  dprintf(script, "#!/bin/sh\necho $0 $1 $NAME | { read line; echo $line; }; exit 3\n");
  close(script);
  posix_spawn(&child, "./script", NULL, NULL, (char *[]){"script", "word", NULL}, (char *[]){"NAME=value", NULL});
  SHOW(status_of(child));
  pipe2(ends, O_CLOEXEC);
  start_thread(wait_forever);
  execl("/proc/self/exe", "calls", "descriptors", NULL);
}

CASE(memory) {
  int page = getpagesize();
  char *first = mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  strcpy(first, "kept");
  SHOW(mmap(first, page, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) != first);
  SHOW(mmap(NULL, 0, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  SHOW(mmap(NULL, 1UL << 62, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  puts(mremap(first, page, 1 << 24, MREMAP_MAYMOVE));
  char *heap = sbrk(4 * page);
  heap[2 * page] = 1;
  SHOW(sbrk(-4 * page), sbrk(4 * page), heap[2 * page]);
  int fd = open("a", O_RDWR | O_CREAT, 0600);
  ftruncate(fd, page);
  char *mapped = strcpy(mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0), "m");
  SHOW(msync(mapped, page, MS_SYNC), read(fd, text, 1), text[0]);
  int segment = shmget(IPC_PRIVATE, page, IPC_CREAT | 0600);
  sem_t *semaphore = shmat(segment, NULL, 0);
  shmctl(segment, IPC_RMID, NULL);
  sem_init(semaphore, 1, 0);
  if (fork() == 0) exit(usleep(1000) + sem_post(semaphore));
  SHOW(sem_wait(semaphore), shmdt(semaphore));
}
