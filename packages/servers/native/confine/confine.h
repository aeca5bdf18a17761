/*
 * An LD_PRELOAD library that keeps a user's command away from their real databases and files. migration.c handles
 * migration commands, and recording.c handles `barksim record`. The other files are shared.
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

/* Looks up the original libc function with this name. */
#define REAL(name)                                            \
  ({                                                          \
    static __typeof__(name) *function;                        \
    if (function == NULL) function = dlsym(RTLD_NEXT, #name); \
    function;                                                 \
  })

/* Redirects database connections from this process and its descendants to the socket, and blocks other TCP ports. */
void confine_migration(const char *socket_path);

/* Restricts this process and its descendants to reaching each other and the servers in this folder. */
void confine_recording(const char *folder);

/* The folder shared by a recorded command's processes, or NULL in other modes. */
extern const char *recording_folder;

/* Implements `connect` for a recorded command. */
int connect_recorded(int fd, const struct sockaddr *address, socklen_t length);

/* Sets up the kernel-enforced restrictions, unless they were inherited. May fork and return in the child. */
void confine_process(void);

/* Returns the Landlock ABI version, or -1 if Landlock is unavailable. */
int landlock_version(void);

/* Restricts writes to a newline-separated list of folders. Returns false on error. */
bool confine_files(const char *folders);

/* A system call that changes a file's attributes. */
struct attribute_call {
  int number;
  /* How the arguments identify the file. BY_LINK doesn't follow symlinks, and BY_BOTH is a descriptor plus a path. */
  enum { BY_PATH, BY_LINK, BY_DESCRIPTOR, BY_BOTH } naming;
  /* The index of the argument that may contain AT_SYMLINK_NOFOLLOW, or 0 if there is none. */
  int flags_at;
};

extern const struct attribute_call ATTRIBUTE_CALLS[];
extern const size_t ATTRIBUTE_CALL_COUNT;

/* Returns 0 if an intercepted attribute call is allowed, and an errno otherwise. */
int judge_attribute_call(int number, pid_t pid, const unsigned long long *args);

/* Reads another process's memory. Returns the number of bytes read, or -1. */
ssize_t read_memory(pid_t pid, uint64_t address, void *buffer, size_t length);

enum { POSTGRES_PORT = 5432 };

bool is_socket_of_postgres(const struct sockaddr *address, socklen_t length);

/* Calls `connect` with a marker that the seccomp filter lets through. */
int connect_with_mark(int fd, const void *address, socklen_t length);

/* If this is a database address, returns a socket connected to barksim's server. Otherwise returns -1. */
int connect_to_database(const struct sockaddr *address, socklen_t length, int flags);

/* Returns the port, or -1 if this isn't an IP address. */
int port_of(const struct sockaddr *address);

/* Returns the number after a label in a /proc file, or 0. */
int read_proc_field(const char *path, const char *label, int base);

/* Returns a socket that is connected to the path, or -1. */
int connect_to(const char *path, int flags);

#pragma GCC visibility pop

#endif
