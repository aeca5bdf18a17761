#include "network/sockets.h"

#include "core/call-table.h"
#include "core/machine.h"
#include "core/tracee.h"
#include "files/path-calls.h"
#include "files/status.h"
#include "network/interfaces.h"
#include "network/options.h"
#include "network/udp.h"
#include "time/clock.h"

enum { NO_CONNECTION = -1 };
enum { TYPE_FLAGS = SOCK_NONBLOCK | SOCK_CLOEXEC };
/* IPPROTO_MPTCP and SO_INCOMING_NAPI_ID, which older headers lack. */
enum { MULTIPATH_TCP = 262, INCOMING_NAPI_ID = 56 };

/* The limits for SO_SNDBUF in socket(7), where `net.core.wmem_max` has its usual value. */
enum { MIN_SEND_BUFFER_BYTES = 4608, MAX_SEND_BUFFER_OPTION = 212992 };

static int outbound_count;

void reset_ports(void) {
  outbound_count = 0;
  reset_chosen_ports();
}

/* ---- The send buffer ---- */

/* Linux doubles the size that a program asks for. */
static size_t send_buffer_bytes(struct socket *socket) {
  unsigned asked_bytes = socket->options[find_kept_option(SOL_SOCKET, SO_SNDBUF)];
  return MAX(2 * MIN(asked_bytes, MAX_SEND_BUFFER_OPTION), MIN_SEND_BUFFER_BYTES);
}

static size_t room_of(struct socket *socket) {
  size_t capacity = send_buffer_bytes(socket);
  return socket->connection == NO_CONNECTION ? capacity : capacity - MIN(socket->buffered_bytes, capacity);
}

/* Asking after every write would double the requests, so the peer may already have an eighth of a buffer's bytes. */
static void await_acknowledgement(struct socket *socket) {
  if (socket->awaited_bytes > 0 || socket->buffered_bytes < send_buffer_bytes(socket) / 8) return;
  socket->awaited_bytes = socket->buffered_bytes;
  reply(RECORD_FILLING, socket->connection);
}

static long send_to_barksim(struct socket *socket, const void *bytes, size_t length) {
  size_t count = MIN(length, room_of(socket));
  if (count > 0) reply_with(RECORD_DATA, socket->connection, bytes, count);
  socket->buffered_bytes += count;
  await_acknowledgement(socket);
  return count > 0 ? (long)count : -EAGAIN;
}

/* ---- Ends of connections ---- */

static void shut_output(struct socket *socket) {
  if (socket->connection != NO_CONNECTION && !socket->stream.has_output_ended) reply(RECORD_CLOSED, socket->connection);
  end_output(&socket->stream);
}

static void break_connection(struct socket *socket, int error) {
  socket->error = error;
  if (socket->state == CONNECTING) socket->state = REFUSED;
  end_input(&socket->stream);
  shut_output(socket);
  socket->connection = NO_CONNECTION;
  socket->timeouts[0] = 0;
}

/* Linux reports a reset that follows the peer's close as EPIPE. See `tcp_reset` in tcp_input.c. */
static void reset_socket(struct socket *socket) {
  break_connection(socket, socket->stream.has_input_ended ? EPIPE : ECONNRESET);
}

/* A call that has already transferred some bytes returns those, and leaves the error to the next call. */
static long report_error(struct socket *socket) { return current->call.progress > 0 ? 0 : -take_error(socket); }

/* ---- File operations ---- */

static long refuse_unix_datagrams(void) {
  return refuse(EOPNOTSUPP, "%s for Unix datagrams", name_of_call(current->call.number));
}

static long read_socket(struct file *file, void *bytes, size_t length, int flags) {
  struct socket *socket = (struct socket *)file;
  if (socket->is_datagram) return -EAGAIN;
  socket->reader_id = current->process->id;
  if (socket->error != 0 && socket->error != EPIPE && unread_bytes_of(file) == 0) return report_error(socket);
  if (socket->state == FRESH || socket->state == LISTENING) return -ENOTCONN;
  return read_stream(file, bytes, length, flags);
}

static long write_socket(struct file *file, const void *bytes, size_t length) {
  struct socket *socket = (struct socket *)file;
  if (socket->name.family == AF_NETLINK) return answer_netlink(&socket->stream, bytes, length);
  if (is_udp(file)) return write_datagram(file, bytes, length, &(struct msghdr){0});
  if (socket->is_datagram) return refuse_unix_datagrams();
  if (socket->error != 0) return report_error(socket);
  if (socket->state == CONNECTING) return -EAGAIN;
  /* TCP only learns that a local peer has closed from the reset that this write provokes. */
  bool is_peer_gone = socket->connection == NO_CONNECTION && socket->state == CONNECTED && socket->stream.peer == NULL;
  if (is_peer_gone && socket->name.family == AF_INET && !socket->stream.has_output_ended) {
    reset_socket(socket);
    return length;
  }
  if (socket->connection == NO_CONNECTION || socket->stream.has_output_ended) return write_stream(file, bytes, length);
  return send_to_barksim(socket, bytes, length);
}

static int events_of_socket(struct file *file, struct thread *thread) {
  struct socket *socket = (struct socket *)file;
  struct stream *stream = &socket->stream;
  if (socket->is_datagram) return POLLOUT | (socket->datagrams ? POLLIN : 0) | (socket->error ? POLLERR : 0);
  if (socket->state == FRESH) return POLLOUT | POLLHUP;
  if (socket->state == LISTENING) return socket->waiting_count > 0 ? POLLIN : 0;
  if (socket->state == CONNECTING) return 0;
  bool has_output_ended = stream->has_output_ended || (socket->name.family == AF_UNIX && stream->peer == NULL);
  int events = socket->error != 0 ? POLLERR : 0;
  if (unread_bytes_of(file) > 0) events |= POLLIN;
  if ((has_room(stream) && room_of(socket) > 0) || has_output_ended) events |= POLLOUT;
  if (stream->has_input_ended) events |= POLLIN | POLLRDHUP | (has_output_ended ? POLLHUP : 0);
  return events;
}

/* Dequeues the oldest connection that is waiting to be accepted. */
static struct socket *take_waiting(struct socket *listener) {
  struct socket *socket = sockets;
  while (socket->listener != listener) socket = socket->next;
  socket->listener = NULL;
  listener->waiting_count -= 1;
  return socket;
}

static void stop_listening(struct socket *listener) {
  while (listener->waiting_count > 0) release_file(&take_waiting(listener)->stream.file);
  listener->state = FRESH;
  listener->stream.file.input_edges += 1;
}

/* A close sends a reset if input is unread (RFC 2525, section 2.17), or if SO_LINGER has a time of 0. */
static bool is_aborted_by_close(struct socket *socket) {
  bool has_peer = socket->connection != NO_CONNECTION || socket->stream.peer != NULL;
  if (!has_peer || socket->name.family != AF_INET) return false;
  if (unread_bytes_of(&socket->stream.file) > 0) return true;
  bool has_ended = socket->stream.has_input_ended && socket->stream.has_output_ended;
  return !has_ended && socket->linger.l_onoff && socket->linger.l_linger == 0;
}

static void close_socket(struct file *file) {
  struct socket *socket = (struct socket *)file;
  stop_listening(socket);
  if (!is_aborted_by_close(socket)) shut_output(socket);
  else if (socket->stream.peer != NULL) reset_socket((struct socket *)socket->stream.peer);
  else if (socket->stream.has_output_ended) reply(RECORD_RESETS, socket->connection);
  else reply_with(RECORD_CLOSED, socket->connection, "reset", strlen("reset"));
  drop_datagrams(socket);
  close_stream(file);
  REMOVE(sockets, socket);
}

static size_t unread_bytes_of_socket(struct file *file) {
  return is_udp(file) ? next_datagram_length((struct socket *)file) : unread_bytes_of(file);
}

const struct file_type SOCKET = {
  .mode = S_IFSOCK,
  .read = read_socket,
  .write = write_socket,
  .events = events_of_socket,
  .unread_bytes = unread_bytes_of_socket,
  .close = close_socket,
};

static struct socket *create_socket(int family, int type) {
  struct socket *socket = create_file(&SOCKET, sizeof *socket, O_RDWR | (type & SOCK_NONBLOCK));
  socket->is_datagram = (type & ~TYPE_FLAGS) == SOCK_DGRAM;
  socket->connection = NO_CONNECTION;
  socket->name.family = family;
  socket->name.length = family == AF_INET ? sizeof(struct sockaddr_in) : sizeof(sa_family_t);
  if (family == AF_NETLINK) socket->name.length = sizeof(struct sockaddr_nl);
  socket->peer_name = socket->bound_name = socket->name;
  set_default_options(socket);
  APPEND(sockets, socket);
  return socket;
}

static long find_socket(int fd, struct socket **socket) {
  *socket = file_of_type(fd, &SOCKET);
  return *socket == NULL ? wrong_file(fd, ENOTSOCK) : 0;
}

/* Like some real machines, this one has neither IPv6 nor Multipath TCP. */
static long check_kind(int family, int type, int protocol) {
  if (family == AF_INET6) return -EAFNOSUPPORT;
  if (protocol == MULTIPATH_TCP) return -EPROTONOSUPPORT;
  if (family != AF_INET && family != AF_UNIX) return refuse(EAFNOSUPPORT, "socket of the family %d", family);
  if (type == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP)) return 0;
  if (type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP)) return 0;
  return refuse(EPROTONOSUPPORT, "socket of the type %d and the protocol %d", type, protocol);
}

long on_socket(int family, int type, int protocol) {
  bool is_netlink = family == AF_NETLINK && protocol == NETLINK_ROUTE;
  if (!is_netlink) TRY(check_kind(family, type & ~TYPE_FLAGS, protocol));
  struct socket *socket = create_socket(family, type);
  if (is_netlink) {
    socket->state = CONNECTED;
    socket->name.netlink.nl_pid = NETLINK_PORT;
  }
  return add_descriptor(&socket->stream.file, type);
}

long on_socketpair(int family, int type, int protocol, address_t fds) {
  if (family != AF_UNIX) return -EOPNOTSUPP;
  TRY(check_kind(family, type & ~TYPE_FLAGS, protocol));
  struct socket *first = create_socket(family, type);
  struct socket *second = create_socket(family, type);
  first->state = second->state = CONNECTED;
  return add_stream_pair(&first->stream, &second->stream, fds, type);
}

/* ---- Names ---- */

static struct socket *find_listener(struct name name) {
  FOR_EACH(socket, sockets)
    if (socket->state == LISTENING && overlap(&socket->name, &name)) return socket;
  return NULL;
}

/* Writes a value-result argument: `*length` is the buffer size on entry, and the value's size on return. */
static long write_sized(address_t address, address_t length, const void *value, socklen_t size) {
  if (address == 0) return 0;
  socklen_t capacity;
  TRY(READ(length, capacity));
  TRY(write_memory(address, value, MIN(capacity, size)));
  return WRITE(length, size);
}

static long write_name(address_t address, address_t length, const struct name *name) {
  return write_sized(address, length, name, name->length);
}

/* Finds or creates a Unix socket's file. */
static long look_up_path(struct name *name, bool creates) {
  struct path path;
  TRY(resolve_text(AT_FDCWD, name->local.sun_path, creates ? AT_SYMLINK_NOFOLLOW : 0, &path));
  if (creates) TRY(path.exists ? -EADDRINUSE : create_socket_file(&path));
  if (!path.exists) return -ENOENT;
  name->inode = inode_number_of(&path.status);
  return 0;
}

static bool both_have(const struct socket *first, const struct socket *second, int option) {
  return has_option(first, SOL_SOCKET, option) && has_option(second, SOL_SOCKET, option);
}

/* Returns 0 if the socket may bind to this address. Only one of the sockets that share a port may receive on it. */
static long check_unused(const struct socket *socket, const struct name *name) {
  if (name->family == AF_INET ? port_of(name) == 0 : name->length == sizeof name->family) return 0;
  FOR_EACH(other, sockets) {
    bool receives = other->state == LISTENING || (is_udp(&other->stream.file) && port_of(&other->name) != 0);
    if (other == socket || other->is_datagram != socket->is_datagram) continue;
    if (!(receives || other->is_bound) || !overlap(&other->name, name)) continue;
    bool reuses_address = other->state != LISTENING && both_have(socket, other, SO_REUSEADDR);
    if (name->family != AF_INET || !(reuses_address || both_have(socket, other, SO_REUSEPORT))) return -EADDRINUSE;
    if (receives) return refuse(EADDRINUSE, "%s of a port that sockets share", name_of_call(current->call.number));
  }
  return 0;
}

static void announce_port(const struct socket *socket) {
  if (socket->name.family != AF_INET) return;
  if (is_loopback(ip_of(&socket->name))) reply(RECORD_LISTENS_LOCALLY, port_of(&socket->name));
  else reply(socket->is_datagram ? RECORD_RECEIVES : RECORD_LISTENS, port_of(&socket->name));
}

long on_bind(int fd, address_t address, unsigned length) {
  struct socket *socket;
  struct name name;
  TRY(find_socket(fd, &socket));
  TRY(read_name(socket, address, length, &name));
  if (name.family == AF_NETLINK) return 0;
  if (socket->is_datagram && name.family == AF_UNIX && name.length > sizeof name.family) return refuse_unix_datagrams();
  if (socket->is_bound || socket->state != FRESH) return -EINVAL;
  if (is_udp(&socket->stream.file) && port_of(&socket->name) != 0) return -EINVAL;
  if (name.family == AF_INET && !is_own(ip_of(&name))) return -EADDRNOTAVAIL;
  if (is_path(&name)) TRY(look_up_path(&name, true));
  TRY(check_unused(socket, &name));
  socket->name = socket->bound_name = name;
  socket->is_bound = true;
  choose_port(socket);
  if (socket->is_datagram) announce_port(socket);
  return 0;
}

long on_getsockname(int fd, address_t address, address_t length) {
  struct socket *socket;
  TRY(find_socket(fd, &socket));
  return write_name(address, length, &socket->name);
}

long on_getpeername(int fd, address_t address, address_t length) {
  struct socket *socket;
  TRY(find_socket(fd, &socket));
  return socket->state == CONNECTED ? write_name(address, length, &socket->peer_name) : -ENOTCONN;
}

long write_sender(int fd, address_t address, address_t length) {
  struct socket *socket = file_of_type(fd, &SOCKET);
  if (socket != NULL && socket->name.family == AF_NETLINK) return write_name(address, length, &socket->peer_name);
  if (socket != NULL && is_udp(&socket->stream.file)) return write_name(address, length, &socket->sender);
  return write_sized(address, length, NULL, 0);
}

/* ---- Listening and connecting ---- */

long on_listen(int fd) {
  struct socket *socket;
  TRY(find_socket(fd, &socket));
  if (socket->is_datagram) return -EOPNOTSUPP;
  if (socket->state != FRESH) return socket->state == LISTENING ? 0 : -EINVAL;
  choose_port(socket);
  TRY(check_unused(socket, &socket->name));
  socket->state = LISTENING;
  announce_port(socket);
  return 0;
}

static struct socket *add_waiting(struct socket *listener, struct name name, struct name peer_name) {
  struct socket *socket = create_socket(name.family, SOCK_STREAM);
  socket->state = CONNECTED;
  socket->name = name;
  socket->peer_name = peer_name;
  socket->listener = listener;
  memcpy(socket->options, listener->options, sizeof socket->options);
  socket->linger = listener->linger;
  listener->waiting_count += 1;
  listener->stream.file.input_edges += 1;
  return socket;
}

long on_accept4(int fd, address_t address, address_t length, int flags) {
  struct socket *listener;
  TRY(find_socket(fd, &listener));
  if (listener->state != LISTENING) return -EINVAL;
  if (listener->waiting_count == 0) return block_on_file(&listener->stream.file, POLLIN);
  struct socket *socket = take_waiting(listener);
  socket->stream.file.flags |= flags & O_NONBLOCK;
  socket->reader_id = current->process->id;
  write_name(address, length, &socket->peer_name);
  return add_descriptor(&socket->stream.file, flags);
}

long on_accept(int fd, address_t address, address_t length) { return on_accept4(fd, address, length, 0); }

static void establish(struct socket *socket) {
  socket->state = CONNECTED;
  socket->stream.file.output_edges += 1;
}

static void connect_inside(struct socket *socket) {
  struct socket *listener = find_listener(socket->peer_name);
  if (listener == NULL) return break_connection(socket, ECONNREFUSED);
  join_streams(&socket->stream, &add_waiting(listener, socket->peer_name, socket->name)->stream);
  establish(socket);
}

static void connect_by_tcp(struct socket *socket) {
  const struct sockaddr_in *peer = &socket->peer_name.ip;
  if (is_own(peer->sin_addr.s_addr)) return connect_inside(socket);
  socket->connection = FIRST_OUTBOUND_CONNECTION + outbound_count++;
  char text[32];
  int length = snprintf(text, sizeof text, "%s %d", inet_ntoa(peer->sin_addr), ntohs(peer->sin_port));
  reply_with(RECORD_CONNECTS, socket->connection, text, length);
}

static long set_peer(struct socket *socket, address_t address, unsigned length) {
  TRY(read_name(socket, address, length, &socket->peer_name));
  if (is_path(&socket->peer_name)) TRY(look_up_path(&socket->peer_name, false));
  if (socket->name.family == AF_INET) choose_addresses(&socket->name, &socket->peer_name);
  choose_port(socket);
  return 0;
}

static long start_connecting(struct socket *socket, address_t address, unsigned length) {
  TRY(set_peer(socket, address, length));
  socket->state = CONNECTING;
  socket->owes_result = true;
  if (socket->name.family == AF_UNIX) connect_inside(socket);
  else connect_by_tcp(socket);
  return socket->name.family == AF_INET && socket->stream.file.flags & O_NONBLOCK ? -EINPROGRESS : 0;
}

/* AF_UNSPEC disconnects the socket. getaddrinfo uses this while sorting addresses. */
static long connect_datagrams(struct socket *socket, address_t address, unsigned length) {
  sa_family_t family;
  TRY(READ(address, family));
  if (family != AF_UNSPEC) TRY(set_peer(socket, address, length));
  else if (is_udp(&socket->stream.file)) socket->name = socket->bound_name;
  socket->state = family == AF_UNSPEC ? FRESH : CONNECTED;
  return 0;
}

long on_connect(int fd, address_t address, unsigned length) {
  struct socket *socket;
  TRY(find_socket(fd, &socket));
  if (socket->is_datagram) return connect_datagrams(socket, address, length);
  if (socket->state == FRESH) TRY(start_connecting(socket, address, length));
  if (!socket->owes_result) return -EISCONN;
  if (socket->state == CONNECTING) {
    if (block_on_file(&socket->stream.file, POLLOUT) == PARK) return PARK;
    return current->call.is_retry ? -EINPROGRESS : -EALREADY;
  }
  socket->owes_result = false;
  if (socket->state == CONNECTED) return 0;
  socket->state = FRESH;
  socket->stream.has_input_ended = socket->stream.has_output_ended = false;
  return socket->error != 0 ? -take_error(socket) : -ECONNABORTED;
}

long on_shutdown(int fd, int how) {
  struct socket *socket;
  TRY(find_socket(fd, &socket));
  if (is_udp(&socket->stream.file)) return refuse(ENOTCONN, "shutdown for UDP");
  switch (socket->state) {
    case LISTENING:
      if (how != SHUT_WR) stop_listening(socket);
      return 0;
    case CONNECTING:
      break_connection(socket, ECONNREFUSED);
      return 0;
    case CONNECTED:
      if (how != SHUT_WR) end_input(&socket->stream);
      if (how != SHUT_RD) shut_output(socket);
      return 0;
    default: return -ENOTCONN;
  }
}

/* ---- Options ---- */

/* Returns the field that stores a timeout option, or NULL for other options. */
static int64_t *find_timeout(struct socket *socket, int level, int option) {
  if (level == SOL_SOCKET && option == SO_RCVTIMEO) return &socket->stream.file.read_timeout_nanos;
  if (level == SOL_SOCKET && option == SO_SNDTIMEO) return &socket->stream.file.write_timeout_nanos;
  return NULL;
}

/* Returns an integer option's value, or a negative errno. */
static long integer_option(struct socket *socket, int level, int option) {
  switch (level == SOL_SOCKET ? option : 0) {
    case SO_ERROR: return take_error(socket);
    case SO_TYPE: return socket->is_datagram ? SOCK_DGRAM : SOCK_STREAM;
    case SO_DOMAIN: return socket->name.family;
    case SO_PROTOCOL: return socket->name.family != AF_INET ? 0 : socket->is_datagram ? IPPROTO_UDP : IPPROTO_TCP;
    case SO_ACCEPTCONN: return socket->state == LISTENING;
    /* The JVM queries this option. */
    case INCOMING_NAPI_ID: return 0;
    case SO_RCVBUF: return STREAM_BYTES;
    case SO_SNDBUF: return send_buffer_bytes(socket);
  }
  long index = find_kept_option(level, option);
  return index < 0 ? index : socket->options[index];
}

long on_getsockopt(int fd, int level, int option, address_t value, address_t length) {
  struct socket *socket;
  TRY(find_socket(fd, &socket));
  int64_t *timeout_nanos = find_timeout(socket, level, option);
  if (timeout_nanos != NULL) {
    struct timeval timeout = timeval_of(*timeout_nanos);
    return write_sized(value, length, &timeout, sizeof timeout);
  }
  if (level == SOL_SOCKET && option == SO_PEERCRED)
    return write_sized(value, length, &(struct ucred){processes->id, USER_ID, USER_ID}, sizeof(struct ucred));
  if (level == SOL_SOCKET && option == SO_LINGER)
    return write_sized(value, length, &socket->linger, sizeof socket->linger);
  long integer = integer_option(socket, level, option);
  TRY(integer);
  return write_sized(value, length, &(int){integer}, sizeof(int));
}

long on_setsockopt(int fd, int level, int option, address_t value, unsigned length) {
  struct socket *socket;
  TRY(find_socket(fd, &socket));
  int64_t *timeout_nanos = find_timeout(socket, level, option);
  if (timeout_nanos != NULL) {
    struct timeval timeout;
    TRY(READ(value, timeout));
    if (nanos_of_timeval((struct timeval){0, timeout.tv_usec}) < 0) return -EDOM;
    /* A negative timeout expires immediately. */
    *timeout_nanos = timeout.tv_sec < 0 ? 1 : nanos_of_timeval(timeout);
    return 0;
  }
  if (level == SOL_SOCKET && option == SO_LINGER)
    return length < sizeof socket->linger ? -EINVAL : READ(value, socket->linger);
  long index = find_kept_option(level, option);
  TRY(index);
  int integer = 0;
  TRY(read_memory(value, &integer, MIN(length, sizeof integer)));
  if (!is_valid_option(level, option, integer)) return -EINVAL;
  socket->options[index] = integer;
  if (socket->connection == NO_CONNECTION || socket->state != CONNECTED) return 0;
  /* The send buffer may have shrunk. */
  await_acknowledgement(socket);
  report_timeouts(socket);
  return 0;
}

/* ---- Requests from barksim ---- */

static struct socket *find_connection(int connection) {
  FOR_EACH(socket, sockets)
    if (socket->connection == connection && connection != NO_CONNECTION) return socket;
  return NULL;
}

void open_connection(int connection, const char *description) {
  char peer[INET_ADDRSTRLEN] = "";
  int peer_port = 0, port = 0;
  sscanf(description, "%15s %d %d", peer, &peer_port, &port);
  struct socket *listener = find_listener(ip_name(node_address, port));
  if (listener == NULL) listener = find_listener(ip_name(INADDR_ANY, port));
  if (listener == NULL) return reply(RECORD_CLOSED, connection);
  struct socket *socket = add_waiting(listener, ip_name(node_address, port), ip_name(inet_addr(peer), peer_port));
  socket->connection = connection;
  report_timeouts(socket);
}

void establish_connection(int connection) {
  struct socket *socket = find_connection(connection);
  if (socket == NULL) return;
  establish(socket);
  report_timeouts(socket);
}

void receive_input(int connection, const void *bytes, size_t length) {
  struct socket *socket = find_connection(connection);
  if (socket != NULL) add_input(&socket->stream, bytes, length);
  else reply(RECORD_RESETS, connection);
}

void acknowledge_output(int connection) {
  struct socket *socket = find_connection(connection);
  if (socket == NULL) return;
  socket->buffered_bytes -= socket->awaited_bytes;
  socket->awaited_bytes = 0;
  socket->stream.file.output_edges += 1;
  await_acknowledgement(socket);
}

void close_connection(int connection, int error) {
  struct socket *socket = find_connection(connection);
  if (socket == NULL) return;
  if (error == ECONNRESET) reset_socket(socket);
  else if (error != 0) break_connection(socket, error);
  else if (socket->state == CONNECTING) break_connection(socket, ECONNREFUSED);
  else end_input(&socket->stream);
}

struct process *find_reader(int connection) {
  struct socket *socket = find_connection(connection);
  return socket == NULL ? NULL : find_process(socket->reader_id);
}

void forget_connections(void) {
  FOR_EACH(socket, sockets) socket->connection = NO_CONNECTION;
}
