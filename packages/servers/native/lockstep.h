/*
 * Lockstep runs an unchanged server deterministically, on virtual time. It is a library for LD_PRELOAD, and knows no
 * database protocol. docs/internals/real-servers.md explains the design.
 *
 * One process of the server runs at a time, until it would sleep. That is a turn. scheduler.c gives the turns, and
 * interpose.c replaces the functions of libc that sleep or that depend on the real machine. migration.c and
 * migration-filter.c are for the commands that create a schema. recording.c is for the command of `barksim record`.
 * disk-space.c notices a full disk.
 */
#ifndef LOCKSTEP_H
#define LOCKSTEP_H

#define _GNU_SOURCE
#include <dlfcn.h>
#include <semaphore.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/types.h>
#include <sys/un.h>

#pragma GCC visibility push(hidden)

/* The function of libc with this name. `dlsym` may allocate, so functions that an allocator calls use `syscall`. */
#define REAL(name)                                            \
  ({                                                          \
    static __typeof__(name) *function;                        \
    if (function == NULL) function = dlsym(RTLD_NEXT, #name); \
    function;                                                 \
  })

#define NEVER INT64_MAX
/* Limits for one boot of the server. */
#define MAX_PROCESSES 65536
#define MAX_CONNECTIONS 65536
/* Processes connect to this socket to get their turns. The path is relative to the data directory. */
#define TURN_SOCKET "../turns"

/* A process of the server. Its number is its place in the order of forks. Number 0 is the main process. */
struct process {
  /* 0 once its parent has reaped it. */
  pid_t real_pid;
  int parent;
  /* A child that has just ended, or 0. */
  int ended_child;
  bool has_ended;
  bool is_runnable;
  /* It becomes runnable at this time. */
  int64_t wake_micros;
  /* One bit for each signal that it gets at the start of its next turn. */
  uint64_t signals;
  sem_t *awaited_semaphore;
};

/* Memory that the scheduler shares with all processes of a boot. It needs no locks, because only one of them runs. */
struct shared {
  int64_t monotonic_micros;
  /* Since 1970. */
  int64_t wall_micros;
  /* The duration of a sync that starts now. */
  int64_t sync_micros;
  /* Whether a sync has started during this request. */
  bool has_synced;
  /* Whether the real disk has had no space for a write. */
  bool is_disk_full;
  uint32_t seed;
  int process_count;
  int accepted_count;
  /* The process that serves each connection, in the order in which the server has accepted them. */
  int owners[MAX_CONNECTIONS];
  struct process processes[MAX_PROCESSES];
};

extern struct shared *shared;

/* Handles the requests of barksim. Returns only in a new child, which then is the main process of the server. */
void run_scheduler(const char *server_socket);

/* From now on, this process and all that it starts can reach no other PostgreSQL than this one, and no TCP port. */
void confine_migration(const char *socket_path);

/* From now on, this process and all that it starts can reach only each other, and the servers in this folder. */
void confine_recording(const char *folder);

/* Like `open`, but a migration command cannot write to a database of SQLite. */
int open_file(const char *path, int flags, mode_t mode);

/* Set in a recorded command. */
extern const char *recording_folder;

/* The `connect` of a recorded command. */
int connect_recorded(int fd, const struct sockaddr *address, socklen_t length);

/* Makes the kernel stop each `connect` without the mark. With a supervisor, may return in a new child of it. */
void filter_connections(bool has_supervisor);

enum { POSTGRES_PORT = 5432 };

bool is_socket_of_postgres(const struct sockaddr *address, socklen_t length);

/* The `connect` that passes the filter. */
int connect_with_mark(int fd, const void *address, socklen_t length);

/* Returns a socket to the server of barksim if a migration command finds it at this address, or -1. */
int connect_to_database(const struct sockaddr *address, socklen_t length, int flags);

/* Returns -1 if the address is not one of IP. */
int port_of(const struct sockaddr *address);

/* Returns the number after a label in a file of /proc, or 0. */
int read_proc_field(const char *path, const char *label, int base);

/* The `connect` of all threads that are not scheduled. */
int connect_unscheduled(int fd, const struct sockaddr *address, socklen_t length);

/* The `fopen` of libc, which also notices a full disk. */
FILE *open_stream(const char *path, const char *mode);

struct sockaddr_un address_of(const char *path);

/* Returns a socket that is connected to the path, or -1. */
int connect_to(const char *path, int flags);

/* SplitMix64 (Steele et al., OOPSLA 2014). */
static inline uint64_t next_random(uint64_t *state) {
  uint64_t bits = *state += 0x9e3779b97f4a7c15;
  bits = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ (bits >> 27)) * 0x94d049bb133111eb;
  return bits ^ (bits >> 31);
}

#pragma GCC visibility pop

#endif
