/* The C version of protocols.mjs, udp.mjs and tcp.mjs. Its argument is the node's name: n1, n2 or n3. */
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { STATUS_PORT = 7000, UDP_PORT = 7001, FEED_PORT = 7002, TICK_MILLIS = 200, SOCKET_BUFFER_BYTES = 16384 };

/* Each protocol's roles, as node numbers. */
enum { SHOP = 1, BANK };
enum { CLIENT = 1, SERVER };
enum { LEADER = 1, FOLLOWER };
enum { PRIMARY = 1, STANDBY, STORE };
enum { SENDER = 1, RECEIVER };
enum { HOLDER = 1, GRANTOR };
enum { SUBSCRIBER = 1, PUBLISHER };

typedef struct {
  enum { PAYMENT = 1, REQUEST, REPLY, HEARTBEAT, ACK, WRITE, ACQUIRE, GRANT, EXPIRED } type;
  int writer, unanswered, is_leading;
  long id, boot_id, asked_millis, end_millis;
} Message;

static int me, udp;
static bool is_buggy;
static long boot_id;
static _Atomic bool is_stuck;

/* Returns a call's result, or exits if the call failed. */
static long must(long result) {
  if (result >= 0) return result;
  perror("failed");
  exit(1);
}

static long read_millis(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static long wall_millis(void) { return read_millis(CLOCK_REALTIME); }
static long monotonic_millis(void) { return read_millis(CLOCK_MONOTONIC); }
static bool is_ready(int fd, short event, int millis) { return poll(&(struct pollfd){fd, event}, 1, millis) > 0; }

static int open_port(int type, int port) {
  int fd = must(socket(AF_INET, type, 0));
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  must(bind(fd, (struct sockaddr *)&address, sizeof address));
  if (type == SOCK_STREAM) must(listen(fd, 16));
  return fd;
}

/* Don't keep the result, because a deploy can give the node a new address. */
static struct sockaddr_in look_up(int node, int port) {
  struct in_addr host = *(struct in_addr *)gethostbyname((char[]){'n', '0' + node, 0})->h_addr;
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = host};
}

static void post(int node, Message message) {
  struct sockaddr_in address = look_up(node, UDP_PORT);
  sendto(udp, &message, sizeof message, 0, (struct sockaddr *)&address, sizeof address);
}

static void post_as(int type, int node, Message message) {
  message.type = type;
  post(node, message);
}

/* Reports a broken promise, in the format of the Antithesis SDK. */
static void check(bool holds) {
  if (holds) return;
  dprintf(1, "{\"antithesis_assert\":{\"assert_type\":\"always\",\"message\":\"%s\","
             "\"hit\":true,\"must_hit\":true,\"condition\":false}}\n", getenv("PROMISE"));
}

/* Each protocol is one function, which gets a message, or NULL on a tick. */

static void duplicate(const Message *payment) {
  static long last_id;
  static Message booked;
  if (me == SHOP) return post(BANK, (Message){PAYMENT, .id = ++last_id, .boot_id = boot_id});
  if (!payment) return;
  bool is_booked = payment->id == booked.id && payment->boot_id == booked.boot_id;
  /* The mistake: the shop never retries, so the bank doesn't look for duplicates. */
  if (is_booked && !is_buggy) return;
  check(!is_booked);
  booked = *payment;
}

static void earlier_incarnation(const Message *message) {
  static long sent, awaited_id;
  if (me == CLIENT && !message) {
    /* The mistake: ids start at 1 after every boot, so a late reply can match a new request. */
    awaited_id = ++sent + (is_buggy ? 0 : boot_id * 10000);
    post(SERVER, (Message){REQUEST, .id = awaited_id, .boot_id = boot_id});
  }
  if (!message) return;
  if (message->type == REQUEST) post_as(REPLY, CLIENT, *message);
  else if (message->id == awaited_id) check(message->boot_id == boot_id);
}

static void one_way(const Message *message) {
  static int unanswered, stuck_ticks;
  static bool follows_deaf_leader;
  if (me == LEADER && message) unanswered = 0;
  else if (me == LEADER) {
    unanswered += 1;
    /* The mistake: a leader that hears nobody doesn't step down, so its heartbeats prevent an election. */
    post(FOLLOWER, (Message){HEARTBEAT, .unanswered = unanswered, .is_leading = is_buggy || unanswered < 3});
  } else if (message) {
    follows_deaf_leader = message->is_leading && message->unanswered >= 3;
    post(LEADER, (Message){ACK});
  } else {
    stuck_ticks = follows_deaf_leader ? stuck_ticks + 1 : 0;
    follows_deaf_leader = false;
    check(stuck_ticks < 5);
  }
}

static void bridge(const Message *message) {
  static int silent_ticks, writer_bits, split_ticks;
  if (me == PRIMARY) {
    post(STANDBY, (Message){HEARTBEAT});
    post(STORE, (Message){WRITE, .writer = PRIMARY});
  } else if (me == STANDBY) {
    silent_ticks = message ? 0 : silent_ticks + 1;
    if (silent_ticks > 2) post(STORE, (Message){WRITE, .writer = STANDBY});
  } else if (message) {
    /* The mistake: the store assumes that a primary which the standby can't hear is gone, so it serves anyone. */
    if (is_buggy || !writer_bits) writer_bits |= message->writer;
  } else {
    split_ticks = writer_bits == (PRIMARY | STANDBY) ? split_ticks + 1 : 0;
    writer_bits = 0;
    check(split_ticks < 5);
  }
}

static void pause_past_lease(const Message *message) {
  static Message lease;
  if (me == CLIENT && !message) {
    post_as(lease.type == GRANT ? WRITE : ACQUIRE, SERVER, lease);
    lease = (Message){0};
  }
  if (!message) return;
  if (message->type == GRANT) lease = *message;
  else if (message->type == ACQUIRE)
    post(CLIENT, (Message){GRANT, .end_millis = monotonic_millis() + 1000, .boot_id = boot_id});
  else if (message->boot_id == boot_id) {
    bool is_expired = monotonic_millis() > message->end_millis;
    /* The mistake: a client writes within one tick of getting its lease, so the server doesn't check the lease. */
    if (is_expired && !is_buggy) return;
    check(!is_expired);
  }
}

static void clock_backward(const Message *message) {
  static long last_id;
  if (message) return;
  long now = wall_millis();
  /* The mistake: the time of day serves as an increasing id. */
  long id = is_buggy || now > last_id ? now : last_id + 1;
  check(id >= last_id);
  last_id = id;
  if (me == SENDER) post(RECEIVER, (Message){HEARTBEAT});
}

static void wall_clock_lease(const Message *message) {
  static long asked_millis, end_millis;
  static Message lease;
  if (me == HOLDER) {
    bool is_relying = monotonic_millis() < asked_millis + 1000;
    if (!message && !is_relying)
      post(GRANTOR, (Message){ACQUIRE, .asked_millis = monotonic_millis(), .boot_id = boot_id});
    if (!message || message->boot_id != boot_id) return;
    if (message->type == GRANT) asked_millis = message->asked_millis;
    else if (message->asked_millis == asked_millis) check(!is_relying);
    return;
  }
  /* The mistake: the margin is generous, but the grantor measures the lease by the time of day. */
  long now = is_buggy ? wall_millis() : monotonic_millis();
  if (message) {
    lease = *message;
    end_millis = now + 2000;
    post_as(GRANT, HOLDER, lease);
  } else if (lease.type && now >= end_millis) {
    post_as(EXPIRED, HOLDER, lease);
    lease = (Message){0};
  }
}

static void saved_monotonic(const Message *unused) {
  static int file, idle_ticks;
  static long last_run_millis;
  if (!file) {
    file = must(open("saved", O_RDWR | O_CREAT | O_DSYNC, 0644));
    /* The mistake: the saved time may be from before a reboot. The twin waits for one whole interval instead. */
    if (is_buggy) must(read(file, &last_run_millis, sizeof last_run_millis));
    else last_run_millis = monotonic_millis();
  }
  check(++idle_ticks < 10);
  if (monotonic_millis() < last_run_millis + 1000) return;
  idle_ticks = 0;
  last_run_millis = monotonic_millis();
  must(pwrite(file, &last_run_millis, sizeof last_run_millis, 0));
}

/* The TCP cases. */

static char payload[1 << 20];
static long message_bytes;
static _Atomic long heard_millis;

static bool is_case(const char *name) { return strcmp(getenv("CASE"), name) == 0; }

static void *subscribe(void *unused) {
  /* The mistake: the subscriber expects to be told when its connection breaks. */
  int timeout_millis = is_buggy && is_case("tcp/half-open") ? -1 : 2000;
  for (;; usleep(TICK_MILLIS * 1000)) {
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &(int){SOCKET_BUFFER_BYTES}, sizeof(int));
    struct sockaddr_in address = look_up(PUBLISHER, FEED_PORT);
    connect(fd, (struct sockaddr *)&address, sizeof address);
    bool is_connected = is_ready(fd, POLLOUT, 2000);
    while (is_connected && is_ready(fd, POLLIN, timeout_millis)) {
      long length = read(fd, payload, message_bytes);
      if (length <= 0) break;
      heard_millis = monotonic_millis();
      /* The mistake: the subscriber expects each read to return a whole message. */
      if (is_buggy && is_case("tcp/short-read")) check(length == message_bytes);
    }
    close(fd);
  }
}

static void publish(void) {
  static int listener, subscriber = -1;
  if (!listener) listener = open_port(SOCK_STREAM, FEED_PORT);
  while (is_ready(listener, POLLIN, 0)) {
    close(subscriber);
    subscriber = accept(listener, NULL, NULL);
    setsockopt(subscriber, SOL_SOCKET, SO_SNDBUF, &(int){SOCKET_BUFFER_BYTES}, sizeof(int));
  }
  if (subscriber < 0) return;
  long length = send(subscriber, payload, message_bytes, MSG_NOSIGNAL | MSG_DONTWAIT);
  if (length == message_bytes) return;
  /* The mistake: the publisher expects a send to take the whole message, unless the connection is broken. */
  if (is_buggy && is_case("tcp/full-socket")) check(length < 0 && errno != EAGAIN);
  close(subscriber);
  subscriber = -1;
}

static void feed(const Message *unused) {
  static pthread_t subscription;
  if (me == PUBLISHER) return publish();
  if (!subscription) pthread_create(&subscription, NULL, subscribe, NULL);
  is_stuck = monotonic_millis() - heard_millis > 1000;
}

/* No mistake: the kernel delivers whatever `send` has accepted, even after the program has exited. */
static int send_then_exit(void) {
  int client = accept(open_port(SOCK_STREAM, STATUS_PORT), NULL, NULL);
  for (long sent = 0; sent < message_bytes;) sent += must(send(client, payload + sent, message_bytes - sent, 0));
  return close(client);
}

/* Tells the test that the node is up, and whether its feed is stuck. */
static void *serve_status(void *unused) {
  for (int listener = open_port(SOCK_STREAM, STATUS_PORT);;) {
    char text[32];
    int client = accept(listener, NULL, NULL);
    if (is_ready(client, POLLIN, 1000) && read(client, text, sizeof text) > 0)
      send(client, text, sprintf(text, "version %d\n", is_stuck), MSG_NOSIGNAL);
    close(client);
  }
}

int main(int count, char **arguments) {
  message_bytes = atol(getenv("MESSAGE_BYTES"));
  if (is_case("correct/send-then-exit")) return send_then_exit();
  void (*handle)(const Message *) = is_case("net/duplicate")             ? duplicate
                                    : is_case("net/earlier-incarnation") ? earlier_incarnation
                                    : is_case("net/one-way")             ? one_way
                                    : is_case("net/bridge")              ? bridge
                                    : is_case("clock/pause-past-lease")  ? pause_past_lease
                                    : is_case("clock/backward")          ? clock_backward
                                    : is_case("clock/wall-clock-lease")  ? wall_clock_lease
                                    : is_case("clock/saved-monotonic")   ? saved_monotonic
                                                                         : feed;
  is_buggy = strcmp(getenv("VARIANT"), "buggy") == 0;
  me = atoi(arguments[1] + 1);
  must(getrandom(&boot_id, 3, 0));
  boot_id += 1;
  udp = open_port(SOCK_DGRAM, UDP_PORT);
  pthread_create(&(pthread_t){0}, NULL, serve_status, NULL);
  for (long tick_millis = monotonic_millis() + TICK_MILLIS;;) {
    Message message;
    long left_millis = tick_millis - monotonic_millis();
    if (left_millis <= 0) {
      handle(NULL);
      tick_millis = monotonic_millis() + TICK_MILLIS;
    } else if (is_ready(udp, POLLIN, left_millis) && recv(udp, &message, sizeof message, 0) == sizeof message)
      handle(&message);
  }
}
