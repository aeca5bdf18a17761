/*
 * UDP over IPv4. A datagram for another node goes to barksim, whose network may lose, duplicate or reorder it.
 *
 * Broadcast and multicast are refused. Closed ports are only reported on the node itself, as if a firewall dropped
 * ICMP. Datagrams arrive without TOS or ECN bits, as if a router had cleared them.
 */
#pragma once

#include <sys/socket.h>

#include "files/descriptors.h"

enum { MAX_DATAGRAM_BYTES = 65507 };

struct socket;

/* Handles REQUEST_DATAGRAM. */
void receive_datagram(int port, const char *bytes, size_t length);

bool is_udp(const struct file *file);

/* These never block. `header` holds the optional destination and control messages. Reads return the full length. */
long write_datagram(struct file *file, const void *bytes, size_t length, const struct msghdr *header);
long read_datagram(struct file *file, void *bytes, size_t length, int flags);

/* Adds the last-read datagram's control messages to `header`, whose buffer holds `capacity` bytes. */
long write_control_messages(struct file *file, struct msghdr *header, size_t capacity);

/* Returns 0 if no datagram is queued. */
size_t next_datagram_length(const struct socket *socket);
void drop_datagrams(struct socket *socket);
