/*
 * Replaces functions of libc in the processes of the server. A process gives up its turn instead of sleeping. Clocks,
 * alarms, signals, process ids and random bytes come from the simulation.
 *
 * It leaves out:
 * - Other threads than the main one. They run freely, with the real clock, so settings must keep them idle.
 * - The loss of unsynced writes. The files are real, and a crash only kills the processes.
 * - Clocks that need no call, such as the time stamp counter. barksim refuses a binary that uses them.
 */
#include "lockstep.h"

#include <errno.h>
#include <pwd.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/select.h>
#include <sys/shm.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Above all real process ids. */
enum { FIRST_PID = 5000000 };
enum { MILLISECOND = 1000, SECOND = 1000000 };

/* Whether this is the main thread of a process of the server. */
static __thread bool is_scheduled __attribute__((tls_model("initial-exec")));

static int own_number;
static struct process *self;
static int turn_fd;
static int64_t alarm_micros;
static uint64_t random_state;
/* The connection that the process has accepted in this turn, or -1. A child that it forks now serves it. */
static int just_accepted = -1;

static int fail_with(int error) {
  errno = error;
  return -1;
}

/* ---- Turns ---- */

/* A signal that kills a process, such as SIGSEGV or that of the OOM killer, is not part of the simulation. */
static void await_ended_child(void) {
  siginfo_t info = {0};
  waitid(P_PID, shared->processes[self->ended_child].real_pid, &info, WEXITED | WNOWAIT);
  self->ended_child = 0;
  if (info.si_code == CLD_EXITED) return;
  fprintf(stderr, "a process of the server was killed by signal %d\n", info.si_status);
  _exit(1);
}

/* Sends `message` to the scheduler, and waits for the next turn. Returns whether a signal handler has run. */
static bool await_turn(const void *message, size_t length) {
  sigset_t all, before, pending;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, &before);
  char baton;
  if (send(turn_fd, message, length, MSG_NOSIGNAL) < 0 || recv(turn_fd, &baton, 1, 0) != 1) _exit(1);
  if (self->ended_child != 0) await_ended_child();
  if (alarm_micros <= shared->monotonic_micros) {
    alarm_micros = NEVER;
    self->signals |= 1ULL << SIGALRM;
  }
  for (; self->signals != 0; self->signals &= self->signals - 1) raise(__builtin_ctzll(self->signals));
  bool is_interrupted = false;
  sigpending(&pending);
  for (int number = 1; number < 32; number += 1)
    is_interrupted |= sigismember(&pending, number) && !sigismember(&before, number);
  sigprocmask(SIG_SETMASK, &before, NULL);
  return is_interrupted;
}

/* Ends the turn. The next one comes at this time, or earlier. Returns whether a signal handler has run. */
static bool sleep_until(int64_t wake_micros) {
  self->wake_micros = wake_micros < alarm_micros ? wake_micros : alarm_micros;
  just_accepted = -1;
  return await_turn("", 1);
}

/* Signals do not shorten it. */
static void sleep_for(int64_t micros) {
  for (int64_t end = shared->monotonic_micros + micros; shared->monotonic_micros < end;) sleep_until(end);
}

/* Makes this new process known to the scheduler, and waits for its first turn. */
static void join(int number, pid_t real_parent) {
  syscall(SYS_prctl, PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
  /* A parent that was killed right after the fork has told nobody of this process, which would wait forever. */
  if (getppid() != real_parent) _exit(1);
  own_number = number;
  self = &shared->processes[number];
  alarm_micros = NEVER;
  just_accepted = -1;
  random_state = (uint64_t)shared->seed << 32 | number;
  turn_fd = connect_to(TURN_SOCKET, 0);
  await_turn(&number, sizeof number);
}

/* LOCKSTEP_MODE is `serve` for a server, `migrate` or `record` for a command, and `probe` to test the library. */
__attribute__((constructor)) static void start(void) {
  const char *mode = getenv("LOCKSTEP_MODE");
  if (mode == NULL) return;
  if (strcmp(mode, "probe") == 0) dprintf(STDOUT_FILENO, "lockstep\n");
  if (strcmp(mode, "migrate") == 0) confine_migration(getenv("LOCKSTEP_SOCKET"));
  if (strcmp(mode, "record") == 0) confine_recording(getenv("LOCKSTEP_SOCKET"));
  if (strcmp(mode, "serve") != 0) return;
  run_scheduler(getenv("LOCKSTEP_SOCKET"));
  is_scheduled = true;
  join(0, getppid());
}

/* ---- Processes and signals ---- */

pid_t fork(void) {
  if (!is_scheduled) return REAL(fork)();
  int number = shared->process_count;
  pid_t real_parent = syscall(SYS_getpid);
  pid_t pid = number < MAX_PROCESSES ? REAL(fork)() : fail_with(EAGAIN);
  if (pid == 0) {
    close(turn_fd);
    join(number, real_parent);
    return 0;
  }
  if (pid < 0) {
    perror("the machine cannot start another process");
    _exit(1);
  }
  shared->processes[shared->process_count++] = (struct process){.real_pid = pid, .parent = own_number};
  if (just_accepted >= 0) shared->owners[just_accepted] = number;
  just_accepted = -1;
  return FIRST_PID + number;
}

pid_t getpid(void) { return is_scheduled ? FIRST_PID + own_number : syscall(SYS_getpid); }

pid_t waitpid(pid_t pid, int *status, int options) {
  if (!is_scheduled) return wait4(pid, status, options, NULL);
  pid_t ended = wait4(pid >= FIRST_PID ? shared->processes[pid - FIRST_PID].real_pid : pid, status, options, NULL);
  for (int number = 0; ended > 0 && number < shared->process_count; number += 1) {
    if (shared->processes[number].real_pid != ended) continue;
    shared->processes[number].real_pid = 0;
    return FIRST_PID + number;
  }
  return ended;
}

/* No signal leaves the server. Each process is its own process group. */
int kill(pid_t pid, int signal) {
  if (!is_scheduled) return syscall(SYS_kill, pid, signal);
  int number = abs(pid) - FIRST_PID;
  if (number < 0 || number >= shared->process_count || shared->processes[number].has_ended) return fail_with(ESRCH);
  if (signal == 0) return 0;
  if (number == own_number) return raise(signal);
  shared->processes[number].signals |= 1ULL << signal;
  shared->processes[number].is_runnable = true;
  return 0;
}

/* A process keeps the SIGKILL of `join`. PostgreSQL asks for a signal that a busy query ignores. */
int prctl(int option, ...) {
  if (is_scheduled && option == PR_SET_PDEATHSIG) return 0;
  va_list list;
  va_start(list, option);
  unsigned long values[4];
  for (int i = 0; i < 4; i += 1) values[i] = va_arg(list, unsigned long);
  va_end(list);
  return syscall(SYS_prctl, option, values[0], values[1], values[2], values[3]);
}

/* Other programs would run outside of the simulation. */
int system(const char *command) { return is_scheduled ? fail_with(ENOSYS) : REAL(system)(command); }

FILE *popen(const char *command, const char *mode) {
  if (!is_scheduled) return REAL(popen)(command, mode);
  errno = ENOSYS;
  return NULL;
}

/* Marks a new System V segment for removal. It would otherwise outlast a crash. */
void *shmat(int id, const void *address, int flags) {
  void *memory = REAL(shmat)(id, address, flags);
  struct shmid_ds segment;
  if (is_scheduled && shmctl(id, IPC_STAT, &segment) == 0 && segment.shm_cpid == syscall(SYS_getpid))
    shmctl(id, IPC_RMID, NULL);
  return memory;
}

/* A container may run with a user id that has no name. `initdb` insists on one. */
struct passwd *getpwuid(uid_t id) {
  static struct passwd nameless = {
    .pw_name = "barksim", .pw_passwd = "", .pw_gecos = "", .pw_dir = "/", .pw_shell = "",
  };
  struct passwd *entry = REAL(getpwuid)(id);
  nameless.pw_uid = id;
  return entry != NULL ? entry : &nameless;
}

/* ---- Sockets ---- */

static int note_accepted(int fd) {
  if (is_scheduled && fd >= 0) shared->owners[just_accepted = shared->accepted_count++] = own_number;
  return fd;
}

int accept4(int fd, struct sockaddr *address, socklen_t *length, int flags) {
  return note_accepted(REAL(accept4)(fd, address, length, flags));
}

int accept(int fd, struct sockaddr *address, socklen_t *length) { return accept4(fd, address, length, 0); }

/* A server opens no TCP port, whatever its clients configure. */
int socket(int domain, int type, int protocol) {
  return is_scheduled && domain != AF_UNIX ? fail_with(EAFNOSUPPORT) : syscall(SYS_socket, domain, type, protocol);
}

/* A server reaches no other one, for example through dblink. */
int connect(int fd, const struct sockaddr *address, socklen_t length) {
  return is_scheduled ? fail_with(EACCES) : connect_unscheduled(fd, address, length);
}

/* ---- Sleeping ---- */

int epoll_wait(int fd, struct epoll_event *events, int capacity, int millis) {
  if (!is_scheduled) return REAL(epoll_wait)(fd, events, capacity, millis);
  int64_t end = millis < 0 ? NEVER : shared->monotonic_micros + (int64_t)millis * MILLISECOND;
  for (;;) {
    int ready = REAL(epoll_wait)(fd, events, capacity, 0);
    if (ready != 0 || shared->monotonic_micros >= end) return ready;
    if (sleep_until(end)) return fail_with(EINTR);
  }
}

static int64_t micros_of(struct timeval time) { return (int64_t)time.tv_sec * SECOND + time.tv_usec; }

/* PostgreSQL 15 waits for connections with it, and sleeps with it. */
int select(int count, fd_set *readable, fd_set *writable, fd_set *failed, struct timeval *timeout) {
  if (!is_scheduled || writable != NULL || failed != NULL)
    return REAL(select)(count, readable, writable, failed, timeout);
  int64_t end = timeout == NULL ? NEVER : shared->monotonic_micros + micros_of(*timeout);
  for (fd_set asked = readable == NULL ? (fd_set){0} : *readable;;) {
    int ready = REAL(select)(count, readable, NULL, NULL, &(struct timeval){0});
    if (ready != 0 || shared->monotonic_micros >= end) return ready;
    if (sleep_until(end)) return fail_with(EINTR);
    if (readable != NULL) *readable = asked;
  }
}

int nanosleep(const struct timespec *duration, struct timespec *left) {
  if (!is_scheduled) return REAL(nanosleep)(duration, left);
  sleep_for((int64_t)duration->tv_sec * SECOND + duration->tv_nsec / 1000);
  return 0;
}

/* Only single alarms in real time, which is all that the servers use. */
int setitimer(__itimer_which_t which, const struct itimerval *timer, struct itimerval *old) {
  if (!is_scheduled) return REAL(setitimer)(which, timer, old);
  int64_t micros = micros_of(timer->it_value);
  alarm_micros = micros == 0 ? NEVER : shared->monotonic_micros + micros;
  return 0;
}

/* PostgreSQL waits here for internal locks, such as the one that a commit holds during its sync. */
int sem_wait(sem_t *semaphore) {
  if (!is_scheduled) return REAL(sem_wait)(semaphore);
  self->awaited_semaphore = semaphore;
  while (sem_trywait(semaphore) != 0) sleep_until(NEVER);
  self->awaited_semaphore = NULL;
  return 0;
}

int sem_post(sem_t *semaphore) {
  for (int number = 0; is_scheduled && number < shared->process_count; number += 1)
    if (shared->processes[number].awaited_semaphore == semaphore) shared->processes[number].is_runnable = true;
  return REAL(sem_post)(semaphore);
}

/* ---- Syncs ---- */

/* Both servers sync their log with it. Others do not see a commit until it returns, and some races need this window. */
int fdatasync(int fd) {
  if (!is_scheduled) return shared != NULL ? 0 : REAL(fdatasync)(fd);
  shared->has_synced = true;
  sleep_for(shared->sync_micros);
  return 0;
}

/* The files never have to reach the real disk. */
int fsync(int fd) { return shared != NULL ? 0 : REAL(fsync)(fd); }

int syncfs(int fd) { return shared != NULL ? 0 : REAL(syncfs)(fd); }

int sync_file_range(int fd, off64_t offset, off64_t length, unsigned flags) {
  return shared != NULL ? 0 : REAL(sync_file_range)(fd, offset, length, flags);
}

/* ---- Clocks ---- */

int clock_gettime(clockid_t clock, struct timespec *time) {
  if (!is_scheduled) return syscall(SYS_clock_gettime, clock, time);
  bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  /* Programs take a monotonic time of 0 for "not set". */
  int64_t micros = is_wall ? shared->wall_micros : shared->monotonic_micros + SECOND;
  *time = (struct timespec){micros / SECOND, micros % SECOND * 1000};
  return 0;
}

int gettimeofday(struct timeval *time, void *zone) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  *time = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
  return 0;
}

time_t time(time_t *result) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (result != NULL) *result = now.tv_sec;
  return now.tv_sec;
}

/* ---- Randomness ---- */

ssize_t getrandom(void *bytes, size_t length, unsigned flags) {
  if (!is_scheduled) return syscall(SYS_getrandom, bytes, length, flags);
  for (size_t i = 0; i < length; i += 1) ((uint8_t *)bytes)[i] = next_random(&random_state);
  return length;
}

static ssize_t read_random(void *cookie, char *bytes, size_t length) { return getrandom(bytes, length, 0); }

/* Redis reads its seed from the device. */
FILE *fopen64(const char *path, const char *mode) {
  if (!is_scheduled || strcmp(path, "/dev/urandom") != 0) return open_stream(path, mode);
  return fopencookie(NULL, "r", (cookie_io_functions_t){.read = read_random});
}

FILE *fopen(const char *path, const char *mode) { return fopen64(path, mode); }

/* PostgreSQL asks OpenSSL, which mixes real times and addresses into its state. */
int RAND_bytes(unsigned char *bytes, int length) { return getrandom(bytes, length, 0) == length; }

int RAND_status(void) { return 1; }

int RAND_poll(void) { return 1; }

/* The extension uuid-ossp asks libuuid, which mixes real process ids into its bytes. RFC 9562, section 5.4. */
void uuid_generate_random(unsigned char *id) {
  getrandom(id, 16, 0);
  id[6] = (id[6] & 0x0f) | 0x40;
  id[8] = (id[8] & 0x3f) | 0x80;
}

/* libuuid would use the real address of the network card, and a file that all programs share. RFC 9562, section 5.1. */
void uuid_generate_time(unsigned char *id) {
  static const uint64_t TICKS_BEFORE_1970 = 0x01b21dd213814000;
  static uint64_t last_ticks;
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  uint64_t ticks = TICKS_BEFORE_1970 + (uint64_t)now.tv_sec * 10000000 + now.tv_nsec / 100;
  /* The clock stands still during a turn. */
  last_ticks = ticks = ticks > last_ticks ? ticks : last_ticks + 1;
  uuid_generate_random(id);
  static const int SHIFTS[] = {24, 16, 8, 0, 40, 32, 56, 48};
  for (int i = 0; i < 8; i += 1) id[i] = ticks >> SHIFTS[i];
  id[6] = (id[6] & 0x0f) | 0x10;
  /* Marks the address as a random one. */
  id[10] |= 0x01;
}
