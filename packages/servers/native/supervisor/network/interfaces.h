/* Describes network interfaces through netlink and ioctl. There are two: `lo`, and `eth0` with the node's address. */
#pragma once

#include "files/streams.h"

enum { NETLINK_PORT = 1 };
enum { LOOPBACK_INDEX = 1, ETHERNET_INDEX };

/* Handles a netlink request by queuing the response on its socket. Returns the result of the write. */
long answer_netlink(struct stream *socket, const void *bytes, size_t length);

/* These handle SIOCGIFCONF and the ioctls that query a single interface. */
long list_interfaces(address_t argument);
long describe_interface(unsigned command, address_t argument);
