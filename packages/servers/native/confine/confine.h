/*
 * A library for LD_PRELOAD, which keeps a command of the user away from the user's own databases and files. migration.c
 * is for the commands that create a schema, and recording.c for that of `barksim record`. Both use the other files.
 */
#ifndef CONFINE_H
#define CONFINE_H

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

/* Set in a recorded command. */
extern const char *recording_folder;

/* The `connect` of a recorded command. */
int connect_recorded(int fd, const struct sockaddr *address, socklen_t length);

/* Sets up the parts that the kernel enforces, unless they are inherited. May return in a new child. */
void confine_process(void);

/* Returns the version of Landlock, or -1 if the kernel has none. */
int landlock_version(void);

/* From now on, only the folders in these lines can be written to. Returns false after an error. */
bool confine_files(const char *folders);

/* A system call that changes attributes of a file. */
struct attribute_call {
  int number;
  /* How its first arguments name the file. BY_LINK does not follow a link. BY_BOTH: a folder and a path. */
  enum { BY_PATH, BY_LINK, BY_DESCRIPTOR, BY_BOTH } naming;
  /* The argument that may have AT_SYMLINK_NOFOLLOW, or 0. */
  int flags_at;
};

extern const struct attribute_call ATTRIBUTE_CALLS[];
extern const size_t ATTRIBUTE_CALL_COUNT;

/* Returns 0 if a stopped call of ATTRIBUTE_CALLS may run, or else the number of its error. */
int judge_attribute_call(int number, pid_t pid, const unsigned long long *args);

/* Reads from another process. Returns the number of bytes, or -1. */
ssize_t read_memory(pid_t pid, uint64_t address, void *buffer, size_t length);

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

/* Returns a socket that is connected to the path, or -1. */
int connect_to(const char *path, int flags);

#pragma GCC visibility pop

#endif
