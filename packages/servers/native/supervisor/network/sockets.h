/*
 * TCP over IPv4, and Unix stream sockets. The other end of a connection is in barksim, or in the same server.
 * Output to barksim waits in a send buffer until the peer acknowledges it. Most options have no effect.
 * network/udp.h handles datagrams.
 */
#pragma once

#include "tasks/threads.h"

void reset_ports(void);

/* These handle requests from barksim. */
void open_connection(int connection, const char *description);
void establish_connection(int connection);
void receive_input(int connection, const void *bytes, size_t length);
void acknowledge_output(int connection);
void close_connection(int connection, int error);

/* Returns the process that last read or accepted the connection, or NULL. */
struct process *find_reader(int connection);

/* Detaches all open connections, so that barksim receives no more records about them. */
void forget_connections(void);

/* Writes the address that recvfrom returns. */
long write_sender(int fd, address_t address, address_t length);

long on_socket(int family, int type, int protocol);
long on_socketpair(int family, int type, int protocol, address_t fds);
long on_bind(int fd, address_t address, unsigned length);
long on_listen(int fd);
long on_accept(int fd, address_t address, address_t length);
long on_accept4(int fd, address_t address, address_t length, int flags);
long on_connect(int fd, address_t address, unsigned length);
long on_shutdown(int fd, int how);
long on_getsockname(int fd, address_t address, address_t length);
long on_getpeername(int fd, address_t address, address_t length);
long on_getsockopt(int fd, int level, int option, address_t value, address_t length);
long on_setsockopt(int fd, int level, int option, address_t value, unsigned length);
