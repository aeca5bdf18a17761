/*
 * UDP over IPv4. A datagram for another node goes to barksim, whose network may lose, repeat or reorder it.
 *
 * It leaves out broadcast and multicast, which it refuses. Only the node itself reports a closed port, as if a firewall
 * dropped ICMP.
 */
#pragma once

#include "files/descriptors.h"

enum { MAX_DATAGRAM_BYTES = 65507 };

struct socket;

/* Carries out REQUEST_DATAGRAM. */
void receive_datagram(int port, const char *bytes, size_t length);

bool is_udp(const struct file *file);

/* These two never wait. `target` is 0 for the peer. A read returns the whole length, also if it copies less. */
long write_datagram(struct file *file, const void *bytes, size_t length, address_t target, unsigned target_length);
long read_datagram(struct file *file, void *bytes, size_t length, int flags);

/* Returns 0 if no datagram waits. */
size_t next_datagram_length(const struct socket *socket);
void drop_datagrams(struct socket *socket);
