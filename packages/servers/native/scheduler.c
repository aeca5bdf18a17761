/*
 * The scheduler takes over the process that barksim starts, before `main` of the server. For each boot it forks, and
 * the child goes on to `main`. So the libraries of the server are loaded only once.
 *
 * It reads one request from barksim, gives turns until all processes sleep, and replies with what they have sent.
 * src/real/scheduled-server.ts is the other end. When barksim is gone, it kills the server and removes its directory.
 */
#include "lockstep.h"

#include <errno.h>
#include <ftw.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { REQUESTS_FD = 3, REPLIES_FD = 4 };

enum operation { BOOT, KILL, TICK, OPEN, SEND, CLOSE, SIGNAL };

/* `length` bytes follow it. Connections are numbered from 0 in each boot, in the order of OPEN. */
struct request {
  int32_t operation;
  /* SIGNAL is for the process that serves it, or for the main process if this is -1. */
  int32_t connection;
  /* The seed of BOOT, or the signal of SIGNAL. */
  uint32_t argument;
  uint32_t length;
  int64_t monotonic_micros;
  int64_t wall_micros;
  int64_t sync_micros;
};

/* A reply is a list of records, and ends with DONE. */
enum record_kind {
  /* `value` is a connection. Its bytes follow. */
  DATA,
  CLOSED,
  /* The main process has ended. `value` is its status, as from waitpid. */
  EXITED,
  /* A sync has started. */
  SYNCED,
  /* The request takes long. barksim decides when to give up. */
  BUSY,
  /* The real disk is full. The scheduler ends the server, and sends nothing more. */
  DISK_FULL,
  /* `value` is the next time at which a process wakes, or -1. */
  DONE,
};

struct record {
  int32_t kind;
  uint32_t length;
  int64_t value;
};

struct connection {
  /* -1 once the server has closed it. */
  int fd;
  /* Bytes of the client that did not fit into the socket yet. */
  char *input;
  size_t input_length;
  /* Whether the end of the input has still to be passed on. */
  bool is_closing;
};

enum { BUSY_MILLIS = 250 };
/* Less output than this has not filled a socket, on any system. */
enum { SMALLEST_SOCKET_BYTES = 4096 };

struct shared *shared;

static const char *server_socket;
static int turn_listener;
/* By process. 0 until it has connected, and after its end. */
static int turn_fds[MAX_PROCESSES];
/* An epoll set with all of them. It is ready if a process has ended outside of its turn. */
static int lost_processes;
/* The real time of the request, or of the last BUSY. */
static int64_t reported_millis;
static struct connection connections[MAX_CONNECTIONS];
static int connection_count;
static uint64_t random_state;
static FILE *replies;
static cpu_set_t allowed_processors;

/* ---- Ending ---- */

/* Kills all processes as in a crash, and waits for their end. */
static void kill_server(void) {
  if (shared == NULL) return;
  for (int number = 0; number < shared->process_count; number += 1) {
    const struct process *process = &shared->processes[number];
    if (!process->has_ended && process->real_pid > 0) kill(process->real_pid, SIGKILL);
    if (turn_fds[number] != 0) close(turn_fds[number]);
    turn_fds[number] = 0;
  }
  while (wait(NULL) > 0) {}
  for (int number = 0; number < connection_count; number += 1) {
    if (connections[number].fd >= 0) close(connections[number].fd);
    free(connections[number].input);
  }
  connection_count = 0;
  munmap(shared, sizeof *shared);
  shared = NULL;
  sched_setaffinity(0, sizeof allowed_processors, &allowed_processors);
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *position) {
  remove(path);
  return 0;
}

static _Noreturn void quit(void) {
  kill_server();
  nftw(getenv("LOCKSTEP_DIRECTORY"), remove_entry, 16, FTW_DEPTH | FTW_PHYS);
  _exit(0);
}

/* barksim shows the log, which is the standard error. */
static void require(bool condition, const char *what) {
  if (condition) return;
  fprintf(stderr, "lockstep cannot %s: %s\n", what, strerror(errno));
  kill_server();
  _exit(1);
}

/* ---- Talking to barksim ---- */

static void read_request(void *buffer, size_t length) {
  for (size_t done = 0; done < length;) {
    ssize_t count = read(REQUESTS_FD, (char *)buffer + done, length - done);
    if (count <= 0) quit();
    done += count;
  }
}

static void reply(enum record_kind kind, int64_t value, const void *bytes, uint32_t length) {
  fwrite(&(struct record){kind, length, value}, sizeof(struct record), 1, replies);
  if (length > 0) fwrite(bytes, 1, length, replies);
  if (kind == BUSY || kind == DISK_FULL || kind == DONE) fflush(replies);
}

static int64_t real_millis(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* Waits until the descriptor is readable. A request may take long because of one turn, or because turns never stop. */
static void await(int fd) {
  for (;;) {
    /* No request comes before the reply, so any event on that pipe is its end. */
    struct pollfd fds[] = {{.fd = fd, .events = POLLIN}, {.fd = REQUESTS_FD, .events = POLLIN}};
    poll(fds, 2, BUSY_MILLIS);
    if (fds[1].revents != 0) quit();
    if (real_millis() - reported_millis >= BUSY_MILLIS) {
      reported_millis = real_millis();
      reply(BUSY, 0, NULL, 0);
    }
    if (fds[0].revents != 0) return;
  }
}

/* ---- Connections of clients ---- */

/* A server that does not listen, for example because it shuts down, closes the connection at once. */
static void open_connection(void) {
  int fd = connect_to(server_socket, SOCK_NONBLOCK);
  require(fd >= 0 || errno == ENOENT || errno == ECONNREFUSED, "connect to the server");
  if (fd < 0) {
    shared->accepted_count += 1;
    reply(CLOSED, connection_count, NULL, 0);
  }
  connections[connection_count++] = (struct connection){.fd = fd};
}

static void read_input(struct connection *connection, size_t length) {
  connection->input = realloc(connection->input, connection->input_length + length);
  require(connection->input != NULL, "store the input");
  read_request(connection->input + connection->input_length, length);
  connection->input_length += length;
}

/* Returns whether the socket has taken some bytes, but not all. */
static bool pass_input(struct connection *connection) {
  ssize_t count = 0;
  if (connection->input_length > 0) count = send(connection->fd, connection->input, connection->input_length, 0);
  if (count > 0) memmove(connection->input, connection->input + count, connection->input_length -= count);
  if (connection->input_length > 0) return count > 0;
  if (connection->is_closing) shutdown(connection->fd, SHUT_WR);
  connection->is_closing = false;
  return false;
}

/* Returns whether the output may have filled the socket. */
static bool pass_output(int number, bool has_owner_ended) {
  static char buffer[1 << 16];
  struct connection *connection = &connections[number];
  size_t total = 0;
  ssize_t count;
  for (; (count = read(connection->fd, buffer, sizeof buffer)) > 0; total += count) reply(DATA, number, buffer, count);
  /* The kernel closes the sockets of a process a moment after the scheduler has learned of its end. */
  if (count == 0 || errno != EAGAIN || has_owner_ended) {
    close(connection->fd);
    connection->fd = -1;
    reply(CLOSED, number, NULL, 0);
  }
  return total >= SMALLEST_SOCKET_BYTES;
}

static bool is_served_by(int process, int connection) {
  return connections[connection].fd >= 0 && shared->owners[connection] == process;
}

/* ---- Turns ---- */

/* Lets the process run until it sleeps or ends. */
static void give_turn(int number) {
  while (turn_fds[number] == 0) {
    int joined;
    await(turn_listener);
    int fd = accept4(turn_listener, NULL, NULL, SOCK_CLOEXEC);
    require(fd >= 0 && recv(fd, &joined, sizeof joined, MSG_WAITALL) == sizeof joined, "add a process");
    turn_fds[joined] = fd;
    epoll_ctl(lost_processes, EPOLL_CTL_ADD, fd, &(struct epoll_event){.events = EPOLLRDHUP});
  }
  char baton = 0;
  send(turn_fds[number], &baton, 1, 0);
  await(turn_fds[number]);
  if (shared->is_disk_full) {
    reply(DISK_FULL, 0, NULL, 0);
    quit();
  }
  if (recv(turn_fds[number], &baton, 1, 0) == 1) return;
  close(turn_fds[number]);
  turn_fds[number] = 0;
  shared->processes[number].has_ended = true;
}

/* The size of a socket differs between systems. So a process gets more turns while a full one holds it up. */
static void run(int number) {
  struct process *process = &shared->processes[number];
  for (bool is_held_up = true; is_held_up && !process->has_ended;) {
    is_held_up = process->is_runnable = false;
    for (int each = 0; each < connection_count; each += 1)
      if (is_served_by(number, each)) is_held_up |= pass_input(&connections[each]);
    give_turn(number);
    for (int each = 0; each < connection_count; each += 1)
      if (is_served_by(number, each)) is_held_up |= pass_output(each, process->has_ended);
  }
  if (!process->has_ended) return;
  if (number == 0) {
    int status;
    waitpid(process->real_pid, &status, 0);
    reply(EXITED, status, NULL, 0);
    kill_server();
    return;
  }
  /* The kernel sends SIGCHLD right now. No other process may run before the parent has got it. */
  shared->processes[process->parent].ended_child = number;
  run(process->parent);
}

/* Returns a runnable process, or -1. One commit can wake several waiters, and the seed decides their order. */
static int choose_process(void) {
  int chosen = -1;
  for (int number = 0, count = 0; number < shared->process_count; number += 1) {
    const struct process *process = &shared->processes[number];
    if (process->has_ended || !(process->is_runnable || process->wake_micros <= shared->monotonic_micros)) continue;
    count += 1;
    if (count == 1 || next_random(&random_state) % count == 0) chosen = number;
  }
  return chosen;
}

/* A sleeping process that is killed keeps its locks, and nothing in the simulation would ever wake it. */
static void check_processes(void) {
  if (epoll_wait(lost_processes, &(struct epoll_event){0}, 1, 0) <= 0) return;
  fprintf(stderr, "a process of the server was killed from outside\n");
  kill_server();
  _exit(1);
}

/* Returns -1 if no process has a timer. */
static int64_t next_wake_micros(void) {
  int64_t next = NEVER;
  for (int number = 0; shared != NULL && number < shared->process_count; number += 1) {
    const struct process *process = &shared->processes[number];
    if (!process->has_ended && process->wake_micros < next) next = process->wake_micros;
  }
  return next == NEVER ? -1 : next;
}

/* ---- Requests ---- */

/* Only one process runs at a time, and waking one on another processor takes longer. Children inherit the choice. */
static void stay_on_this_processor(void) {
  cpu_set_t processors;
  CPU_ZERO(&processors);
  CPU_SET(sched_getcpu(), &processors);
  sched_setaffinity(0, sizeof processors, &processors);
}

/* Returns true in the new main process. */
static bool boot(uint32_t seed) {
  shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED) shared = NULL;
  require(shared != NULL, "share memory");
  random_state = shared->seed = seed;
  shared->process_count = 1;
  stay_on_this_processor();
  pid_t pid = fork();
  require(pid >= 0, "fork");
  if (pid > 0) shared->processes[0].real_pid = pid;
  return pid == 0;
}

/* Passes a request on to the running server. */
static void deliver(const struct request *request) {
  shared->monotonic_micros = request->monotonic_micros;
  shared->wall_micros = request->wall_micros;
  shared->sync_micros = request->sync_micros;
  shared->has_synced = false;
  if (request->operation == BOOT || request->operation == TICK) return;
  if (request->operation == OPEN) {
    errno = EMFILE;
    require(connection_count < MAX_CONNECTIONS, "open another connection");
    shared->processes[0].is_runnable = true;
    return open_connection();
  }
  errno = EBADF;
  int lowest = request->operation == SIGNAL ? -1 : 0;
  require(request->connection >= lowest && request->connection < connection_count, "find the connection");
  struct process *owner = &shared->processes[request->connection < 0 ? 0 : shared->owners[request->connection]];
  owner->is_runnable = true;
  if (request->operation == SEND) read_input(&connections[request->connection], request->length);
  if (request->operation == CLOSE) connections[request->connection].is_closing = true;
  if (request->operation == SIGNAL) owner->signals |= 1ULL << request->argument;
}

void run_scheduler(const char *socket_path) {
  server_socket = socket_path;
  replies = fdopen(REPLIES_FD, "w");
  signal(SIGPIPE, SIG_IGN);
  sched_getaffinity(0, sizeof allowed_processors, &allowed_processors);
  /* The children of a killed main process become children of the scheduler, which can then wait for them. */
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  struct sockaddr_un address = address_of(TURN_SOCKET);
  turn_listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  require(bind(turn_listener, (void *)&address, sizeof address) == 0 && listen(turn_listener, 1024) == 0, "listen");
  lost_processes = epoll_create1(EPOLL_CLOEXEC);
  for (;;) {
    struct request request;
    read_request(&request, sizeof request);
    reported_millis = real_millis();
    if (request.operation == BOOT || request.operation == KILL) kill_server();
    if (request.operation == BOOT && boot(request.argument)) break;
    errno = ESRCH;
    require(shared != NULL || request.operation == KILL, "reach the server");
    if (shared != NULL) deliver(&request);
    for (int number; shared != NULL && (number = choose_process()) >= 0;) run(number);
    check_processes();
    if (shared != NULL && shared->has_synced) reply(SYNCED, 0, NULL, 0);
    reply(DONE, next_wake_micros(), NULL, 0);
  }
  fclose(replies);
  close(REQUESTS_FD);
  close(turn_listener);
  close(lost_processes);
}
