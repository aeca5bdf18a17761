/* line-server PORT...: greets each client with its host name, runs one command, and closes the connection. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { LINE_BYTES = 256 };

static int bind_to(int port, int type) {
  int fd = socket(AF_INET, type, 0);
  struct sockaddr_in address = {AF_INET, htons(port), {inet_addr(getenv("ADDRESS") ?: "0.0.0.0")}};
  if (bind(fd, &address, sizeof address) != 0) abort();
  return fd;
}

static int listen_on(int port) {
  int fd = bind_to(port, SOCK_STREAM);
  listen(fd, 8);
  return fd;
}

static void copy_once(int from, int to) {
  char line[LINE_BYTES];
  dprintf(to, "%.*s", (int)read(from, line, sizeof line), line);
}

/* Forwards another server's greeting. */
static void visit(int client, const char *host, const char *port) {
  struct addrinfo *found;
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  if (getaddrinfo(host, port, &(struct addrinfo){.ai_family = AF_INET}, &found) != 0) dprintf(client, "unknown");
  else if (connect(fd, found->ai_addr, found->ai_addrlen) != 0) dprintf(client, "%s", strerror(errno));
  else copy_once(fd, client);
  close(fd);
}

/* Forwards the reply to a datagram. */
static void ping(int client, const char *host, const char *port) {
  struct addrinfo *found;
  int fd = socket(AF_INET, SOCK_DGRAM, 0);
  getaddrinfo(host, port, &(struct addrinfo){.ai_family = AF_INET}, &found);
  sendto(fd, "ping", 4, 0, found->ai_addr, found->ai_addrlen);
  if (poll(&(struct pollfd){fd, POLLIN}, 1, 1000) > 0) copy_once(fd, client);
  close(fd);
}

static void echo_datagrams(int port) {
  char line[LINE_BYTES];
  struct sockaddr_in sender;
  socklen_t length = sizeof sender;
  int fd = bind_to(port, SOCK_DGRAM);
  for (;;) sendto(fd, line, recvfrom(fd, line, sizeof line, 0, &sender, &length), 0, &sender, sizeof sender);
}

static void give_up(int code) {
  fprintf(stderr, "giving up\n");
  exit(code);
}

static void serve(int client) {
  char host[LINE_BYTES], line[LINE_BYTES] = "", verb[LINE_BYTES] = "", first[LINE_BYTES], second[LINE_BYTES];
  gethostname(host, sizeof host);
  dprintf(client, "%s:", host);
  if (read(client, line, sizeof line - 1) > 0) sscanf(line, "%s %s %s", verb, first, second);
  if (strcmp(verb, "visit") == 0) visit(client, first, second);
  if (strcmp(verb, "ping") == 0) ping(client, first, second);
  if (strcmp(verb, "echo") == 0 && fork() == 0 && close(client) == 0) echo_datagrams(atoi(first));
  if (strcmp(verb, "read") == 0) copy_once(fileno(fopen(first, "r")), client);
  if (strcmp(verb, "env") == 0) dprintf(client, "%s", getenv(first));
  if (strcmp(verb, "print") == 0) fprintf(stderr, "> %s\n> %s\n", first, second);
  if (strcmp(verb, "unsupported") == 0) syscall(SYS_chroot, NULL);
  if (strcmp(verb, "exit") == 0) give_up(atoi(first));
  if (strcmp(verb, "spin") == 0)
    for (volatile long count = 0;; count += 1) {}
  close(client);
}

int main(int count, char **arguments) {
  if (count == 1) give_up(2);
  /* The boot takes virtual time. */
  sleep(1);
  struct pollfd listeners[count - 1];
  for (int i = 0; i < count - 1; i += 1) listeners[i] = (struct pollfd){listen_on(atoi(arguments[i + 1])), POLLIN};
  while (poll(listeners, count - 1, -1) > 0)
    for (int i = 0; i < count - 1; i += 1)
      if (listeners[i].revents != 0) serve(accept(listeners[i].fd, NULL, NULL));
}
