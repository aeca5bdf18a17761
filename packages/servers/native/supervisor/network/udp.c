#include "network/udp.h"

#include "core/call-table.h"
#include "core/machine.h"
#include "core/tracee.h"
#include "network/interfaces.h"
#include "network/options.h"

/* OVERHEAD_BYTES is the socket buffer space that a datagram uses on top of its payload. */
enum { OVERHEAD_BYTES = 768, ENDPOINT_BYTES = 32 };

struct datagram {
  struct datagram *next;
  struct name sender, target;
  size_t length;
  char bytes[];
};

bool is_udp(const struct file *file) {
  const struct socket *socket = (const struct socket *)file;
  return file->type == &SOCKET && socket->is_datagram && socket->name.family == AF_INET;
}

/* ---- Receiving ---- */

static struct socket *find_receiver(struct name target, struct name sender) {
  FOR_EACH(socket, sockets) {
    if (!socket->is_datagram || !overlap(&socket->name, &target)) continue;
    if (socket->state != CONNECTED || overlap(&socket->peer_name, &sender)) return socket;
  }
  return NULL;
}

/* Queues a datagram, or drops it if the buffer is full. Returns false if the port is closed. */
static bool deliver(struct name target, struct name sender, const void *bytes, size_t length) {
  struct socket *socket = find_receiver(target, sender);
  if (socket == NULL) return false;
  size_t used = 0;
  FOR_EACH(waiting, socket->datagrams) used += waiting->length + OVERHEAD_BYTES;
  if (used > STREAM_BYTES) return true;
  struct datagram *datagram = allocate(sizeof *datagram + length);
  *datagram = (struct datagram){.sender = sender, .target = target, .length = length};
  memcpy(datagram->bytes, bytes, length);
  APPEND(socket->datagrams, datagram);
  socket->stream.file.input_edges += 1;
  return true;
}

void receive_datagram(int port, const char *bytes, size_t length) {
  char peer[INET_ADDRSTRLEN];
  int peer_port;
  const char *line_end = strchr(bytes, '\n');
  if (line_end == NULL || sscanf(bytes, "%15s %d", peer, &peer_port) != 2) return;
  const char *payload = line_end + 1;
  deliver(ip_name(node_address, port), ip_name(inet_addr(peer), peer_port), payload, bytes + length - payload);
}

static void drop_oldest(struct socket *socket) {
  struct datagram *oldest = socket->datagrams;
  socket->datagrams = oldest->next;
  free(oldest);
}

long read_datagram(struct file *file, void *bytes, size_t length, int flags) {
  struct socket *socket = (struct socket *)file;
  if (socket->error != 0) return -take_error(socket);
  if (socket->datagrams == NULL) return -EAGAIN;
  size_t whole_length = socket->datagrams->length;
  memcpy(bytes, socket->datagrams->bytes, MIN(length, whole_length));
  socket->sender = socket->datagrams->sender;
  socket->target = socket->datagrams->target;
  if (!(flags & MSG_PEEK)) drop_oldest(socket);
  return whole_length;
}

static long add_control_message(struct msghdr *header, size_t capacity, int type, const void *value, size_t length) {
  address_t address = (address_t)header->msg_control + header->msg_controllen;
  size_t room = header->msg_control == NULL ? 0 : capacity - header->msg_controllen;
  struct cmsghdr control = {MIN(CMSG_LEN(length), room), SOL_IP, type};
  if (room < CMSG_LEN(length)) header->msg_flags |= MSG_CTRUNC;
  if (room < sizeof control) return 0;
  header->msg_controllen += MIN(CMSG_SPACE(length), room);
  TRY(WRITE(address, control));
  return write_memory(address + sizeof control, value, control.cmsg_len - sizeof control);
}

long write_control_messages(struct file *file, struct msghdr *header, size_t capacity) {
  struct socket *socket = (struct socket *)file;
  struct in_addr target = socket->target.ip.sin_addr;
  struct in_pktinfo info = {is_loopback(target.s_addr) ? LOOPBACK_INDEX : ETHERNET_INDEX, target, target};
  if (has_option(socket, SOL_IP, IP_PKTINFO))
    TRY(add_control_message(header, capacity, IP_PKTINFO, &info, sizeof info));
  return has_option(socket, SOL_IP, IP_RECVTOS) ? add_control_message(header, capacity, IP_TOS, &(char){0}, 1) : 0;
}

size_t next_datagram_length(const struct socket *socket) {
  return socket->datagrams == NULL ? 0 : socket->datagrams->length;
}

void drop_datagrams(struct socket *socket) {
  while (socket->datagrams != NULL) drop_oldest(socket);
}

/* ---- Sending ---- */

/* Validates the control messages. IP_PKTINFO may override the `source` address. */
static long read_control_messages(const struct msghdr *header, in_addr_t *source) {
  struct cmsghdr control;
  for (size_t offset = 0; offset + sizeof control <= header->msg_controllen; offset += CMSG_ALIGN(control.cmsg_len)) {
    address_t address = (address_t)header->msg_control + offset;
    TRY(READ(address, control));
    if (control.cmsg_len < sizeof control || control.cmsg_len > header->msg_controllen - offset) return -EINVAL;
    if (control.cmsg_level == SOL_IP && control.cmsg_type == IP_TOS) continue;
    if (control.cmsg_level != SOL_IP || control.cmsg_type != IP_PKTINFO)
      return refuse(EINVAL, "sendmsg with a control message other than IP_PKTINFO and IP_TOS");
    struct in_pktinfo info;
    if (control.cmsg_len != CMSG_LEN(sizeof info)) return -EINVAL;
    TRY(READ(address + sizeof control, info));
    *source = info.ipi_spec_dst.s_addr;
  }
  return is_own(*source) ? 0 : -ENETUNREACH;
}

static void send_inside(struct socket *socket, in_addr_t source, struct name target, const void *bytes, size_t length) {
  struct name sender = ip_name(source, port_of(&socket->name));
  choose_addresses(&sender, &target);
  if (deliver(target, sender, bytes, length) || socket->state != CONNECTED) return;
  socket->error = ECONNREFUSED;
  socket->stream.file.input_edges += 1;
}

static void send_outside(const struct socket *socket, struct name target, const void *bytes, size_t length) {
  static char record[ENDPOINT_BYTES + MAX_DATAGRAM_BYTES];
  int start = snprintf(record, ENDPOINT_BYTES, "%s %d\n", inet_ntoa(target.ip.sin_addr), port_of(&target));
  memcpy(record + start, bytes, length);
  reply_with(RECORD_DATAGRAM, port_of(&socket->name), record, start + length);
}

long write_datagram(struct file *file, const void *bytes, size_t length, const struct msghdr *header) {
  struct socket *socket = (struct socket *)file;
  struct name name = socket->peer_name;
  if (header->msg_name != NULL) TRY(read_name(socket, (address_t)header->msg_name, header->msg_namelen, &name));
  else if (socket->state != CONNECTED) return -EDESTADDRREQ;
  in_addr_t source = ip_of(&socket->name);
  TRY(read_control_messages(header, &source));
  in_addr_t address = ip_of(&name);
  if (port_of(&name) == 0 || (is_loopback(source) && !is_own(address))) return -EINVAL;
  if (IN_MULTICAST(ntohl(address)) || (ntohl(address) & IN_CLASSB_HOST) == IN_CLASSB_HOST)
    return refuse(ENETUNREACH, "%s for broadcast or multicast", name_of_call(current->call.number));
  if (length > MAX_DATAGRAM_BYTES) return -EMSGSIZE;
  if (socket->error != 0) return -take_error(socket);
  choose_port(socket);
  if (is_own(address)) send_inside(socket, source, name, bytes, length);
  else send_outside(socket, name, bytes, length);
  return length;
}
