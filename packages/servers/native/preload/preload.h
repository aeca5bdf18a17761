/*
 * A library for LD_PRELOAD, which keeps a command of the user away from the user's own databases. migration.c and
 * migration-filter.c are for the commands that create a schema. recording.c is for the command of `barksim record`.
 */
#ifndef PRELOAD_H
#define PRELOAD_H

#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/types.h>
#include <sys/un.h>

#pragma GCC visibility push(hidden)

/* The function of libc with this name. */
#define REAL(name)                                            \
  ({                                                          \
    static __typeof__(name) *function;                        \
    if (function == NULL) function = dlsym(RTLD_NEXT, #name); \
    function;                                                 \
  })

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

struct sockaddr_un address_of(const char *path);

/* Returns a socket that is connected to the path, or -1. */
int connect_to(const char *path, int flags);

#pragma GCC visibility pop

#endif
