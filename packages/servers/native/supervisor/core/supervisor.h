/* Declarations that every file needs: common libc headers, replies to barksim, and fatal errors. */
#pragma once

/* Opt out of the `strtol` and `sscanf` versions added in glibc 2.38, which older systems don't have. */
#include <features.h>
#undef __GLIBC_USE_C2X_STRTOL
#define __GLIBC_USE_C2X_STRTOL 0
#undef __GLIBC_USE_C23_STRTOL
#define __GLIBC_USE_C23_STRTOL 0

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "protocol.h"

#define NEVER INT64_MAX
#define COUNT_OF(array) (sizeof(array) / sizeof *(array))

/* Returns from the function if the expression is negative: an error, or an `enum outcome`. */
#define TRY(expression)              \
  do {                               \
    long tried = (expression);       \
    if (tried < 0) return tried;     \
  } while (false)

/* Helpers for linked lists with a `next` field. */
#define FOR_EACH(item, list) for (__typeof__(list) item = (list); item != NULL; item = item->next)
#define APPEND(list, item)                       \
  do {                                           \
    __typeof__(list) *link = &(list);            \
    while (*link != NULL) link = &(*link)->next; \
    (item)->next = NULL;                         \
    *link = (item);                              \
  } while (false)
#define REMOVE(list, item)                                          \
  do {                                                              \
    __typeof__(list) *link = &(list);                               \
    while (*link != NULL && *link != (item)) link = &(*link)->next; \
    if (*link != NULL) *link = (item)->next;                        \
  } while (false)

/* An address in the server's memory. */
typedef uint64_t address_t;

void reply(enum record_kind kind, int64_t value);
void reply_with(enum record_kind kind, int64_t value, const void *bytes, size_t length);
void flush_replies(void);

/* Writes to one of the supervisor's own descriptors. Returns false on failure. */
bool write_all(int fd, const void *bytes, size_t length);

/* Kills the server, removes its directory and exits. */
_Noreturn void quit(void);

/* Sends a fatal record and exits. The directory contains the log, so it is kept until barksim closes its pipe. */
_Noreturn void fail(enum record_kind kind, int64_t value, const char *format, ...);
_Noreturn void fail_as_forbidden(const char *feature);

/* Fails with "the supervisor cannot ACTION" and `errno`, unless the condition holds. */
void require(bool condition, const char *action);

/* Returns `result` unchanged, but fails if it indicates that the real disk is full. */
long check_space(long result);

/* Converts a libc result to a raw system call result (-errno on failure), and checks for a full disk. */
long result_of(long value);

/* Returns zeroed memory. */
void *allocate(size_t length);
void *reallocate(void *memory, size_t length);
