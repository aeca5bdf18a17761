/* The C version of serve.mjs, with `main`. A store includes this file, and defines `recover` and `save`. */
#include <netinet/in.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

enum { CORRUPT = -1, PORT = 7000, IDLE_MILLIS = 1000 };

/* Returns the stored version, or CORRUPT. */
static int recover(void);
static void save(int version);

/* Returns a call's result, or exits if the call failed. */
static long must(long result) {
  if (result >= 0) return result;
  perror("failed");
  exit(1);
}

int main(void) {
  int version = recover();
  int listener = must(socket(AF_INET, SOCK_STREAM, 0));
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(PORT)};
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  must(bind(listener, (struct sockaddr *)&address, sizeof address));
  must(listen(listener, 16));
  for (;;) {
    char request[16];
    char reply[32];
    int client = accept(listener, NULL, NULL);
    if (client < 0) continue;
    struct pollfd readable = {.fd = client, .events = POLLIN};
    if (poll(&readable, 1, IDLE_MILLIS) > 0 && read(client, request, sizeof request) > 0) {
      if (request[0] == 'p' && version != CORRUPT) save(++version);
      send(client, reply, sprintf(reply, "version %d\n", version), MSG_NOSIGNAL);
    }
    close(client);
  }
}
