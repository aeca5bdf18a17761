/* Programs list the network interfaces through netlink. The machine has `lo`, and `eth0` with the node's address. */
#pragma once

#include "files/streams.h"

enum { NETLINK_PORT = 1 };

/* Adds the answer to a question to the input of its socket. Returns the result of the write. */
long answer_netlink(struct stream *socket, const void *bytes, size_t length);
