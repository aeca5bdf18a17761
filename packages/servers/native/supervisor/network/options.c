#include "network/options.h"

#include <netinet/tcp.h>
#include <netinet/udp.h>

#include "core/call-table.h"
#include "network/option-names.h"
#include "tasks/threads.h"

/* Older headers lack these. */
#ifndef TCP_INQ
#define TCP_INQ 36
#endif
#ifndef UDP_SEGMENT
#define UDP_SEGMENT 103
#endif
#ifndef UDP_GRO
#define UDP_GRO 104
#endif

/* Linux's limits for the keepalive options. */
enum { MAX_KEEP_ALIVE_SECONDS = 32767, MAX_KEEP_ALIVE_PROBES = 127 };

struct option {
  int level, number;
  unsigned default_value;
  int error;
};

/* The socket stores the value. It has no effect unless some code checks it with `has_option`. */
#define KEPT(level, name, default_value) {SOL_##level, name, default_value}
/* The call fails, as it does without root privileges or on an older kernel. Programs have a fallback. */
#define FAILS(level, name, code) {SOL_##level, name, .error = code}

static const struct option KEPT_OPTIONS[] = {
  KEPT(SOCKET, SO_BROADCAST, 0), KEPT(SOCKET, SO_KEEPALIVE, 0), KEPT(SOCKET, SO_OOBINLINE, 0),
  KEPT(SOCKET, SO_PRIORITY, 0), KEPT(SOCKET, SO_RCVBUF, 0), KEPT(SOCKET, SO_REUSEADDR, 0),
  KEPT(SOCKET, SO_REUSEPORT, 0), KEPT(SOCKET, SO_SNDBUF, STREAM_BYTES / 2), KEPT(SOCKET, SO_BUSY_POLL, 0),

  KEPT(IP, IP_BIND_ADDRESS_NO_PORT, 0), KEPT(IP, IP_FREEBIND, 0), KEPT(IP, IP_MTU_DISCOVER, IP_PMTUDISC_WANT),
  KEPT(IP, IP_MULTICAST_ALL, 1), KEPT(IP, IP_MULTICAST_LOOP, 1), KEPT(IP, IP_MULTICAST_TTL, 1),
  KEPT(IP, IP_PKTINFO, 0), KEPT(IP, IP_RECVTOS, 0), KEPT(IP, IP_TOS, 0), KEPT(IP, IP_TTL, 64),

  KEPT(TCP, TCP_CORK, 0), KEPT(TCP, TCP_DEFER_ACCEPT, 0), KEPT(TCP, TCP_FASTOPEN, 0),
  KEPT(TCP, TCP_FASTOPEN_CONNECT, 0), KEPT(TCP, TCP_KEEPCNT, 9), KEPT(TCP, TCP_KEEPIDLE, 7200),
  KEPT(TCP, TCP_KEEPINTVL, 75), KEPT(TCP, TCP_MAXSEG, 536), KEPT(TCP, TCP_NODELAY, 0), KEPT(TCP, TCP_NOTSENT_LOWAT, 0),
  KEPT(TCP, TCP_QUICKACK, 0), KEPT(TCP, TCP_USER_TIMEOUT, 0),
};
_Static_assert(COUNT_OF(KEPT_OPTIONS) <= MAX_KEPT_OPTIONS, "a socket has room for all options");

static const struct option FAILING_OPTIONS[] = {
  FAILS(SOCKET, SO_RCVBUFFORCE, EPERM), FAILS(SOCKET, SO_SNDBUFFORCE, EPERM), FAILS(SOCKET, SO_ZEROCOPY, ENOPROTOOPT),
  FAILS(TCP, TCP_INFO, ENOPROTOOPT), FAILS(TCP, TCP_INQ, ENOPROTOOPT), FAILS(TCP, TCP_ULP, ENOPROTOOPT),
  FAILS(UDP, UDP_GRO, ENOPROTOOPT), FAILS(UDP, UDP_SEGMENT, ENOPROTOOPT),
};

/* Fails and reports a call whose option is in neither table. */
static long refuse_option(int level, int number) {
  const char *call = name_of_call(current->call.number);
  for (size_t i = 0; i < COUNT_OF(OPTION_LEVELS); i += 1) {
    const struct option_level *known = &OPTION_LEVELS[i];
    if (known->number != level) continue;
    const char *name = (unsigned)number < OPTION_NUMBER_LIMIT ? known->option_names[number] : NULL;
    if (name != NULL) return refuse(ENOPROTOOPT, "%s with %s at level %s", call, name, known->name);
    return refuse(ENOPROTOOPT, "%s with option %d at level %s", call, number, known->name);
  }
  return refuse(ENOPROTOOPT, "%s with option %d at level %d", call, number, level);
}

long find_kept_option(int level, int number) {
  /* Programs often set an option for both versions of IP, and expect one of the calls to fail. */
  if (level == SOL_IPV6) return current->call.number == SYS_getsockopt ? -EOPNOTSUPP : -ENOPROTOOPT;
  for (size_t i = 0; i < COUNT_OF(KEPT_OPTIONS); i += 1)
    if (KEPT_OPTIONS[i].level == level && KEPT_OPTIONS[i].number == number) return i;
  for (size_t i = 0; i < COUNT_OF(FAILING_OPTIONS); i += 1)
    if (FAILING_OPTIONS[i].level == level && FAILING_OPTIONS[i].number == number) return -FAILING_OPTIONS[i].error;
  return refuse_option(level, number);
}

void set_default_options(struct socket *socket) {
  for (size_t i = 0; i < COUNT_OF(KEPT_OPTIONS); i += 1) socket->options[i] = KEPT_OPTIONS[i].default_value;
}

bool is_valid_option(int level, int number, int value) {
  switch (level == SOL_TCP ? number : 0) {
    case TCP_KEEPIDLE:
    case TCP_KEEPINTVL: return value >= 1 && value <= MAX_KEEP_ALIVE_SECONDS;
    case TCP_KEEPCNT: return value >= 1 && value <= MAX_KEEP_ALIVE_PROBES;
    case TCP_USER_TIMEOUT: return value >= 0;
    default: return true;
  }
}

static unsigned value_of(const struct socket *socket, int level, int number) {
  return socket->options[find_kept_option(level, number)];
}

bool has_option(const struct socket *socket, int level, int number) { return value_of(socket, level, number) != 0; }

void report_timeouts(struct socket *socket) {
  bool keeps_alive = has_option(socket, SOL_SOCKET, SO_KEEPALIVE);
  unsigned user_millis = value_of(socket, SOL_TCP, TCP_USER_TIMEOUT);
  if (!keeps_alive && user_millis == 0 && socket->timeouts[0] == 0) return;
  char text[sizeof socket->timeouts];
  snprintf(text, sizeof text, "%d %u %u %u %u", keeps_alive, value_of(socket, SOL_TCP, TCP_KEEPIDLE),
           value_of(socket, SOL_TCP, TCP_KEEPINTVL), value_of(socket, SOL_TCP, TCP_KEEPCNT), user_millis);
  if (strcmp(text, socket->timeouts) != 0) reply_with(RECORD_TIMEOUTS, socket->connection, text, strlen(text));
  strcpy(socket->timeouts, text);
}
