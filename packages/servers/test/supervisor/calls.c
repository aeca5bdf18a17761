/*
 * When run in an empty folder, each case prints the same output under the supervisor as on the real kernel. The output
 * never depends on thread order. Sleeps only make it more likely that another thread is already waiting.
 */
#include "cases.h"

#include <linux/futex.h>
#include <netinet/tcp.h>
#include <semaphore.h>
#include <spawn.h>
#include <net/if.h>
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

#include "calls/files.c"
#include "calls/sockets.c"
#include "calls/waiting.c"
#include "calls/signals.c"
#include "calls/tasks.c"
