/*
 * The supervisor runs an unchanged Linux program deterministically, as one node of a simulation. It stops the program
 * at its system calls, with ptrace and seccomp. docs/internals/real-servers.md explains the design.
 *
 * This file handles the requests defined in protocol.h. tasks/scheduler.c schedules threads, and core/call-table.c
 * defines how each system call is handled.
 */
#include <sys/prctl.h>

#include "core/call-table.h"
#include "core/machine.h"
#include "core/random.h"
#include "core/tracee.h"
#include "disk/bit-rot.h"
#include "disk/disk.h"
#include "disk/file-calls.h"
#include "disk/journal.h"
#include "disk/lost-pages.h"
#include "disk/mapped-files.h"
#include "disk/power-loss.h"
#include "files/paths.h"
#include "files/standard-streams.h"
#include "files/status.h"
#include "network/sockets.h"
#include "network/udp.h"
#include "tasks/launch.h"
#include "tasks/memory.h"
#include "tasks/scheduler.h"
#include "tasks/signals.h"
#include "tasks/watchdog.h"
#include "time/clock.h"

enum { HISTORY_BITS = 48 };

static char **command;

static void read_exactly(void *bytes, size_t length) {
  for (size_t done = 0; done < length;) {
    ssize_t count = read(REQUESTS_FD, (char *)bytes + done, length - done);
    if (count > 0) done += count;
    else if (count < 0 && errno == EINTR) stop_watchdog();
    else quit();
  }
}

static void crash(void) {
  forget_connections();
  kill_server();
  release_server(NULL);
  release_mapped_files();
  evict_lost_pages();
  leave_processor();
  note_rest();
}

static void boot(uint32_t seed, const char *description) {
  crash();
  history = 0;
  seed_random(seed);
  reset_clock();
  reset_inodes();
  reset_ports();
  reset_refusals();
  reset_segments();
  reset_machine(seed, description);
  launch_server(command);
}

static void signal_server(int connection, int signal) {
  struct process *process = connection < 0 ? processes : find_reader(connection);
  if (process != NULL) signal_process(process, signal, 0);
}

static void carry_out(const struct request *request, char *bytes) {
  switch (request->operation) {
    case REQUEST_BOOT: return boot(request->argument, bytes);
    case REQUEST_KILL:
      crash();
      forget_flips();
      return clear_journal();
    case REQUEST_TICK: return;
    case REQUEST_OPEN: return open_connection(request->connection, bytes);
    case REQUEST_SEND:
      if (request->connection == streams_connection) return feed_standard_input(bytes, request->length);
      return receive_input(request->connection, bytes, request->length);
    case REQUEST_CLOSE: return close_connection(request->connection, request->argument);
    case REQUEST_SIGNAL: return signal_server(request->connection, request->argument);
    case REQUEST_CONNECTED: return establish_connection(request->connection);
    case REQUEST_ACKNOWLEDGE: return acknowledge_output(request->connection);
    case REQUEST_LIST_UNSYNCED:
      crash();
      return list_unsynced();
    case REQUEST_LOSE_POWER: return lose_power(bytes);
    case REQUEST_DATAGRAM: return receive_datagram(request->argument, bytes, request->length);
    case REQUEST_CONTINUE: return release_server(bytes);
    case REQUEST_FLIP_BIT: return flip_bit(bytes, strchr(bytes, '\0') + 1, request->argument);
    case REQUEST_REPAIR: return repair_flip(bytes);
    case REQUEST_SET_HOSTS: return set_hosts(bytes);
    default: fail(RECORD_FAILED, 0, "the supervisor received the unknown request %d", request->operation);
  }
}

static void run_and_reply(const struct request *request) {
  int64_t wake_nanos = processes == NULL || request->is_deferred ? NEVER : run_server(request);
  check_threads();
  if (processes != NULL && processes->has_ended) {
    int status = processes->status;
    kill_server();
    reply(RECORD_EXITED, status);
  }
  if (trace != NULL) fflush(trace);
  reply(RECORD_HISTORY, history >> (64 - HISTORY_BITS));
  reply(RECORD_DONE, wake_nanos == NEVER ? -1 : howmany(wake_nanos - UPTIME_NANOS, MICROSECOND));
  flush_replies();
}

static void serve_request(void) {
  struct request request;
  read_exactly(&request, sizeof request);
  char *bytes = allocate(request.length + 1UL);
  read_exactly(bytes, request.length);
  start_watchdog();
  carry_out(&request, bytes);
  free(bytes);
  static struct request running;
  if (request.operation != REQUEST_CONTINUE) {
    running = request;
    advance_clock(&request);
    sync_nanos = request.sync_micros * MICROSECOND;
    sync_rules = request.sync_rules;
    file_reports = request.file_reports;
  }
  run_and_reply(&running);
}

/* Returns false if the command line is invalid. */
static bool read_command_line(char **words) {
  for (; words[0] != NULL && words[1] != NULL && words[0][0] == '-'; words += 2) {
    if (strcmp(words[0], "--max-busy") == 0) max_busy_millis = atol(words[1]);
    else if (strcmp(words[0], "--streams") == 0) streams_connection = atoi(words[1]);
    else if (strcmp(words[0], "--hide") == 0) hide_path(words[1]);
    else if (strcmp(words[0], "--show") == 0) show_path(words[1]);
    else if (strcmp(words[0], "--trace") != 0 || (trace = fopen(words[1], "ae")) == NULL) return false;
  }
  command = words + 1;
  return words[0] != NULL && command[0] != NULL && set_up_paths(words[0], command);
}

int main(int count, char **words) {
  bool has_pipes = fcntl(REQUESTS_FD, F_GETFD) >= 0 && fcntl(REPLIES_FD, F_GETFD) >= 0;
  if (!has_pipes || !read_command_line(words + 1)) {
    fputs("usage: supervisor [OPTIONS] DIRECTORY PROGRAM ARGUMENTS...\n", stderr);
    return 2;
  }
  sigprocmask(SIG_SETMASK, &(sigset_t){0}, NULL);
  signal(SIGPIPE, SIG_IGN);
  /* waitpid reports each stop anyway, and the signal would only cost time. */
  sigaction(SIGCHLD, &(struct sigaction){.sa_handler = SIG_DFL, .sa_flags = SA_NOCLDSTOP}, NULL);
  umask(0);
  /* Adopt orphaned processes, so that the supervisor can wait for them. */
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  arch_prepare_supervisor();
  create_shared_memory();
  create_machine();
  for (;;) serve_request();
}
