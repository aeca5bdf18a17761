/* A harness for programs with named cases. `PROGRAM CASE ARGUMENTS...` runs one, and `PROGRAM` lists them. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static struct {
  const char *name;
  void (*run)(void);
} cases[64];
static int case_count;
static char **arguments;

#define CASE(title)                                            \
  static void case_##title(void);                              \
  __attribute__((constructor)) static void add_##title(void) { \
    cases[case_count].name = #title;                           \
    cases[case_count++].run = case_##title;                    \
  }                                                            \
  static void case_##title(void)

/* Prints an expression and its value, or the error if the value is -1. Returns the value. */
#define SHOW(...) show(#__VA_ARGS__, (long)(__VA_ARGS__))

static long show(const char *expression, long value) {
  if (value == -1) printf("%s: %s\n", expression, strerror(errno));
  else printf("%s = %ld\n", expression, value);
  return value;
}

static pthread_t start_thread(void *(*run)(void *)) {
  pthread_t thread;
  pthread_create(&thread, NULL, run, NULL);
  return thread;
}

int main(int count, char **words) {
  setvbuf(stdout, NULL, _IOLBF, 0);
  arguments = words + 2;
  for (int i = 0; i < case_count; i += 1) {
    if (count == 1) puts(cases[i].name);
    else if (strcmp(words[1], cases[i].name) == 0) cases[i].run();
  }
  return 0;
}
