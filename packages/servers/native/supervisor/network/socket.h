/* Socket and address types shared by the files in this folder. */
#pragma once

#include <arpa/inet.h>
#include <linux/netlink.h>
#include <sys/un.h>

#include "files/streams.h"

enum { MAX_KEPT_OPTIONS = 32 };

struct name {
  union {
    sa_family_t family;
    struct sockaddr_in ip;
    struct sockaddr_un local;
    struct sockaddr_nl netlink;
    /* Leaves room for a null terminator after the longest path. */
    struct sockaddr_storage storage;
  };
  socklen_t length;
  /* For a Unix socket path, the file's inode number. */
  ino_t inode;
};

struct socket {
  struct stream stream;
  struct socket *next;
  enum { FRESH, LISTENING, CONNECTING, CONNECTED, REFUSED } state;
  struct name name, peer_name;
  /* AF_UNIX datagram sockets can't send or receive. They only exist because programs open one to look for syslog. */
  bool is_datagram;
  /* UDP only: the unread datagrams, oldest first, and the addresses of the last one read. */
  struct datagram *datagrams;
  struct name sender, target;
  bool is_bound;
  /* The address exactly as it was passed to bind. */
  struct name bound_name;
  /* Whether connect has yet to report the result of the last attempt. */
  bool owes_result;
  /* The next call returns this error. */
  int error;
  /* The protocol's connection number, if the other end is in barksim. */
  int connection;
  /* The bytes in the send buffer, and how many of them the next REQUEST_ACKNOWLEDGE frees. */
  size_t buffered_bytes, awaited_bytes;
  int reader_id;
  /* The listener holding this connection until it is accepted. A listener counts these in `waiting_count`. */
  struct socket *listener;
  int waiting_count;
  unsigned options[MAX_KEPT_OPTIONS];
  /* The payload of the connection's last RECORD_TIMEOUTS. */
  char timeouts[48];
  struct linger linger;
};

extern const struct file_type SOCKET;

/* All sockets, in creation order. */
extern struct socket *sockets;

/* Returns the pending error, or 0, and clears it. */
int take_error(struct socket *socket);

struct name ip_name(in_addr_t address, int port);
in_addr_t ip_of(const struct name *name);
int port_of(const struct name *name);
bool is_loopback(in_addr_t address);
bool is_own(in_addr_t address);
bool is_path(const struct name *name);

/* Whether some address matches both names, taking wildcards into account. */
bool overlap(const struct name *first, const struct name *second);

/* Reads an address from the server's memory. Its family must match the socket's. */
long read_name(const struct socket *socket, address_t address, unsigned length, struct name *name);

/* Assigns a free port to an IPv4 socket that doesn't have one yet. */
void choose_port(struct socket *socket);
void reset_chosen_ports(void);

/* Replaces INADDR_ANY at both ends of a route. */
void choose_addresses(struct name *own, struct name *peer);
