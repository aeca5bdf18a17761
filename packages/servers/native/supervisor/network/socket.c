#include "network/socket.h"

#include "core/machine.h"
#include "core/tracee.h"

enum { FIRST_PORT = 32768, PORT_COUNT = 28000 };

struct socket *sockets;

static int chosen_ports;

int take_error(struct socket *socket) {
  int error = socket->error;
  socket->error = 0;
  return error;
}

struct name ip_name(in_addr_t address, int port) {
  return (struct name){.ip = {AF_INET, htons(port), {address}}, .length = sizeof(struct sockaddr_in)};
}

in_addr_t ip_of(const struct name *name) { return name->ip.sin_addr.s_addr; }

int port_of(const struct name *name) { return ntohs(name->ip.sin_port); }

bool is_loopback(in_addr_t address) { return ntohl(address) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET; }

bool is_own(in_addr_t address) {
  return address == INADDR_ANY || address == node_address || is_loopback(address);
}

bool is_path(const struct name *name) { return name->family == AF_UNIX && name->local.sun_path[0] != 0; }

bool overlap(const struct name *first, const struct name *second) {
  if (first->family != second->family) return false;
  if (is_path(first)) return first->inode == second->inode;
  if (first->family == AF_UNIX) return first->length == second->length && memcmp(first, second, first->length) == 0;
  if (first->ip.sin_port != second->ip.sin_port) return false;
  return ip_of(first) == ip_of(second) || ip_of(first) == INADDR_ANY || ip_of(second) == INADDR_ANY;
}

long read_name(const struct socket *socket, address_t address, unsigned length, struct name *name) {
  memset(name, 0, sizeof *name);
  name->length = MIN(length, socket->name.family == AF_INET ? sizeof name->ip : sizeof name->local);
  TRY(read_memory(address, name, name->length));
  if (is_path(name)) name->length = SUN_LEN(&name->local) + 1;
  return name->family == socket->name.family ? 0 : -EAFNOSUPPORT;
}

static bool is_port_taken(const struct socket *socket) {
  FOR_EACH(other, sockets) {
    bool keeps_port = other->is_bound || other->is_datagram || other->state == LISTENING;
    if (other != socket && keeps_port && overlap(&other->name, &socket->name)) return true;
  }
  return false;
}

void choose_port(struct socket *socket) {
  if (socket->name.family != AF_INET || port_of(&socket->name) != 0) return;
  for (int tries = 0; tries < PORT_COUNT; tries += 1) {
    socket->name.ip.sin_port = htons(FIRST_PORT + chosen_ports++ % PORT_COUNT);
    if (!is_port_taken(socket)) return;
  }
  fail(RECORD_FAILED, 0, "the server has used up its ports");
}

void reset_chosen_ports(void) { chosen_ports = 0; }

void choose_addresses(struct name *own, struct name *peer) {
  if (ip_of(peer) == INADDR_ANY) peer->ip.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (ip_of(own) != INADDR_ANY) return;
  own->ip.sin_addr.s_addr = is_loopback(ip_of(peer)) ? htonl(INADDR_LOOPBACK) : node_address;
}
