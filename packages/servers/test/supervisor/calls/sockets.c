/* Pipes and sockets. Included by ../calls.c. */

static void *write_large(void *unused) {
  memset(large, 7, sizeof large);
  long count = writev(ends[1], (struct iovec[]){{large, 5}, {large + 5, sizeof large - 5}}, 2);
  close(ends[1]);
  return (void *)count;
}

CASE(pipes) {
  pipe2(ends, O_NONBLOCK);
  SHOW(read(ends[0], text, 1));
  SHOW(read(ends[1], text, 1));
  SHOW(lseek(ends[0], 0, SEEK_CUR));
  SHOW(recv(ends[0], text, 1, 0));
  SHOW(fstat(ends[0], &status), status.st_mode);
  SHOW(write(ends[1], "abc", 3), ioctl(ends[0], FIONREAD, &number), number);
  while (write(ends[1], large, 4096) > 0) {}
  SHOW(events_of(ends[1], 0));
  close(ends[0]);
  if (fork() == 0) exit(write(ends[1], "a", 1));
  SHOW(wait(&number), number);
  pipe(ends);
  pthread_t writer = start_thread(write_large);
  long total = 0;
  for (long count; (count = read(ends[0], (char[50000]){0}, 50000)) > 0;) total += count;
  SHOW(total);
  SHOW(pthread_join(writer, (void **)&total), total);
}

CASE(unix_sockets) {
  struct sockaddr_un name = {AF_UNIX, "socket"}, alias = {AF_UNIX, "./socket"};
  int listener = socket(AF_UNIX, SOCK_STREAM, 0);
  int client = socket(AF_UNIX, SOCK_STREAM, 0);
  SHOW(connect(client, &name, sizeof name));
  SHOW(bind(listener, &name, sizeof name));
  SHOW(bind(client, &name, sizeof name));
  SHOW(connect(client, &name, sizeof name));
  SHOW(listen(listener, 1), connect(client, &alias, sizeof alias));
  SHOW(stat("socket", &status), S_ISSOCK(status.st_mode));
  SHOW(close(accept(listener, NULL, NULL)), events_of(client, 0));
  SHOW(send(client, "a", 1, MSG_NOSIGNAL));
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
  start_thread(write_large);
  char *copy = malloc(sizeof large + 1);
  SHOW(recv(ends[0], copy, sizeof large + 1, MSG_WAITALL));
  SHOW(memcmp(copy, large, sizeof large));
}

static int option_of(int fd, int level, int option) {
  return getsockopt(fd, level, option, &number, &(socklen_t){sizeof number}) < 0 ? -1 : number;
}

CASE(tcp) {
  struct sockaddr_in name = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}}, peer;
  socklen_t length = sizeof name;
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  int client = socket(AF_INET, SOCK_STREAM, 0);
  int refused = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  SHOW(events_of(client, 0));
  SHOW(read(client, text, 1));
  SHOW(bind(listener, &name, length), getsockname(listener, &name, &length));
  SHOW(connect(refused, &name, length));
  SHOW(events_of(refused, -1) & POLLERR);
  SHOW(option_of(refused, SOL_SOCKET, SO_ERROR));
  SHOW(option_of(refused, SOL_SOCKET, SO_ERROR));
  SHOW(listen(listener, 1), bind(client, &name, length));
  SHOW(connect(client, &name, length));
  SHOW(connect(client, &name, length));
  int server = SHOW(accept4(listener, &peer, &length, SOCK_NONBLOCK));
  SHOW(getsockname(client, &name, &length), memcmp(&name, &peer, length));
  SHOW(setsockopt(server, IPPROTO_TCP, TCP_NODELAY, &(int){1}, 4), option_of(server, IPPROTO_TCP, TCP_NODELAY));
  SHOW(read(server, text, 1));
  SHOW(sendmsg(server, &(struct msghdr){.msg_iov = &(struct iovec){"abc", 3}, .msg_iovlen = 1}, 0));
  SHOW(recv(client, text, 2, MSG_PEEK));
  SHOW(recvmsg(client, &(struct msghdr){.msg_iov = &(struct iovec){text, 9}, .msg_iovlen = 1}, 0));
  SHOW(shutdown(client, SHUT_WR), events_of(server, -1));
  SHOW(read(server, text, 1));
  SHOW(write(server, "d", 1), read(client, text, 9));
  setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 1000}, sizeof(struct timeval));
  SHOW(read(client, text, 1));
  SHOW(shutdown(listener, SHUT_RDWR), accept(listener, NULL, NULL));
}

CASE(sendfile) {
  int file = open("a", O_RDWR | O_CREAT, 0600);
  pwrite(file, "abcde", 5, 0);
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
  off_t offset = 3;
  SHOW(sendfile(ends[1], file, &offset, 9));
  SHOW(sendfile(ends[1], file, &offset, 9));
  SHOW(sendfile(ends[1], file, NULL, 2), lseek(file, 0, SEEK_CUR));
  printf("%.*s\n", (int)read(ends[0], text, 9), text);
  ftruncate(file, sizeof large);
  if (fork() == 0) exit(recv(ends[0], large, sizeof large - offset, MSG_WAITALL) < 0);
  SHOW(sendfile(ends[1], file, &offset, sizeof large));
  SHOW(wait(NULL), offset);
}

CASE(datagram_sockets) {
  struct sockaddr_in name = {AF_INET, htons(9), {htonl(INADDR_LOOPBACK)}};
  int fd = socket(AF_INET, SOCK_DGRAM, 0);
  SHOW(option_of(fd, SOL_SOCKET, SO_TYPE));
  SHOW(option_of(fd, SOL_SOCKET, SO_PROTOCOL));
  SHOW(listen(fd, 1));
  SHOW(events_of(fd, 0));
  SHOW(recv(fd, text, 1, MSG_DONTWAIT));
  SHOW(connect(fd, &name, sizeof name));
  SHOW(getsockname(fd, &name, &(socklen_t){sizeof name}), name.sin_addr.s_addr);
  struct sockaddr_un missing = {AF_UNIX, "log"};
  fd = socket(AF_UNIX, SOCK_DGRAM, 0);
  SHOW(bind(fd, &missing, sizeof missing.sun_family));
  SHOW(connect(fd, &missing, sizeof missing));
}

static int socket_with(int type, int reuses_address) {
  int fd = socket(AF_INET, type, 0);
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &reuses_address, sizeof reuses_address);
  return fd;
}

/* Binds to a free port and returns the address. */
static struct sockaddr_in bind_anywhere(int fd) {
  struct sockaddr_in name = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
  bind(fd, &name, sizeof name);
  getsockname(fd, &name, &(socklen_t){sizeof name});
  return name;
}

CASE(shared_ports) {
  int first = socket_with(SOCK_STREAM, 1), second = socket_with(SOCK_STREAM, 1);
  struct sockaddr_in name = bind_anywhere(first);
  SHOW(bind(socket_with(SOCK_STREAM, 0), &name, sizeof name));
  SHOW(bind(second, &name, sizeof name));
  SHOW(listen(first, 1));
  SHOW(listen(second, 1));
  SHOW(bind(socket_with(SOCK_DGRAM, 0), &name, sizeof name));
  SHOW(bind(socket_with(SOCK_DGRAM, 0), &name, sizeof name));
  SHOW(close(first), listen(second, 1));
}

CASE(udp) {
  int server = socket_with(SOCK_DGRAM, 0), client = socket_with(SOCK_DGRAM, 0);
  struct sockaddr_in name = bind_anywhere(server), sender;
  socklen_t length = sizeof sender;
  SHOW(write(client, "a", 1));
  SHOW(sendto(client, large, 65508, 0, &name, sizeof name));
  SHOW(sendto(client, "first", 5, 0, &name, sizeof name));
  SHOW(recvfrom(server, text, 2, MSG_PEEK | MSG_TRUNC, &sender, &length));
  SHOW(read(server, text, 0), bind(client, &(struct sockaddr){AF_INET}, length));
  SHOW(ioctl(server, FIONREAD, &number), number);
  SHOW(read(server, text, 3));
  SHOW(sendto(client, "", 0, 0, &name, sizeof name), events_of(server, -1));
  SHOW(read(server, text, 3));
  SHOW(recv(server, text, 3, MSG_DONTWAIT));
  SHOW(sendmsg(server, &(struct msghdr){&sender, length, (struct iovec[]){{"re", 2}, {"ply", 3}}, 2}, 0));
  struct msghdr header = {&sender, length, &(struct iovec){text, 4}, 1};
  SHOW(recvmsg(client, &header, 0));
  SHOW(header.msg_flags);
  SHOW(memcmp(&sender, &name, length));
  puts(text);
}

CASE(connected_udp) {
  int server = socket_with(SOCK_DGRAM, 0), client = socket_with(SOCK_DGRAM, 0);
  struct sockaddr_in name = bind_anywhere(server), own;
  socklen_t length = sizeof own;
  SHOW(connect(client, &name, length), getpeername(client, &own, &length));
  getsockname(client, &own, &length);
  sendto(socket_with(SOCK_DGRAM, 0), "stranger", 8, 0, &own, length);
  sendto(server, "peer", 4, 0, &own, length);
  SHOW(read(client, text, sizeof text));
  SHOW(close(server), write(client, "a", 1));
  SHOW(events_of(client, -1));
  SHOW(read(client, text, 1));
  SHOW(connect(client, &(struct sockaddr){AF_UNSPEC}, length), write(client, "a", 1));
}

static int set_option(int fd, int level, int option, int value) {
  return setsockopt(fd, level, option, &value, sizeof value) < 0 ? -1 : option_of(fd, level, option);
}

CASE(socket_options) {
  int tcp = socket_with(SOCK_STREAM, 0);
  int udp = socket_with(SOCK_DGRAM, 0);
  SHOW(set_option(tcp, SOL_SOCKET, SO_OOBINLINE, 1));
  SHOW(set_option(tcp, SOL_SOCKET, SO_PRIORITY, 3));
  SHOW(set_option(tcp, SOL_IP, IP_BIND_ADDRESS_NO_PORT, 1));
  SHOW(set_option(tcp, SOL_IP, IP_TTL, 9));
  SHOW(set_option(tcp, SOL_TCP, TCP_NOTSENT_LOWAT, 4096));
  SHOW(option_of(tcp, SOL_TCP, TCP_MAXSEG));
  SHOW(option_of(udp, SOL_IP, IP_MULTICAST_TTL));
  SHOW(option_of(udp, SOL_IP, IP_MULTICAST_LOOP));
  SHOW(set_option(udp, SOL_IP, IP_MULTICAST_ALL, 0));
  SHOW(set_option(udp, SOL_IP, IP_MTU_DISCOVER, IP_PMTUDISC_PROBE));
  SHOW(set_option(udp, SOL_IPV6, IPV6_RECVPKTINFO, 1));
  SHOW(option_of(udp, SOL_IPV6, IPV6_V6ONLY));
  struct linger linger = {0};
  SHOW(set_option(tcp, SOL_SOCKET, SO_LINGER, 1));
  setsockopt(tcp, SOL_SOCKET, SO_LINGER, &(struct linger){1, 5}, sizeof linger);
  SHOW(getsockopt(tcp, SOL_SOCKET, SO_LINGER, &linger, &(socklen_t){sizeof linger}), linger.l_linger);
}

/* Like a DNS server, listens on all addresses and replies from the one that the client used. */
CASE(control_messages) {
  int server = socket_with(SOCK_DGRAM, 0);
  int client = socket_with(SOCK_DGRAM, 0);
  struct sockaddr_in name = {AF_INET};
  bind(server, &name, sizeof name);
  getsockname(server, &name, &(socklen_t){sizeof name});
  name.sin_addr.s_addr = inet_addr("127.0.0.7");
  SHOW(set_option(server, SOL_IP, IP_PKTINFO, 1), set_option(server, SOL_IP, IP_RECVTOS, 1));
  sendto(client, "a", 1, 0, &name, sizeof name);
  long control[8] = {0};
  struct msghdr header = {&name, sizeof name, &(struct iovec){text, 1}, 1, control};
  for (size_t capacity = 0; capacity <= sizeof control; capacity += 4) {
    header.msg_controllen = capacity;
    SHOW(recvmsg(server, &header, MSG_PEEK), header.msg_flags);
    for (int i = 0; i < 8; i += 1) printf("%lx ", control[i]);
    SHOW(header.msg_controllen);
  }
  SHOW(sendmsg(server, &header, 0));
  SHOW(control[0] = 1, sendmsg(server, &header, 0));
  SHOW(recvmsg(client, &header, 0), header.msg_controllen);
  puts(inet_ntoa(name.sin_addr));
}

CASE(datagram_batches) {
  int fd = socket_with(SOCK_DGRAM, 0);
  struct sockaddr_in name = bind_anywhere(fd);
  struct iovec parts[] = {{text, 1}, {text, 2}, {text, 3}};
  struct mmsghdr batch[3];
  for (int i = 0; i < 3; i += 1) batch[i] = (struct mmsghdr){{&name, sizeof name, &parts[i], 1}};
  SHOW(recvmmsg(fd, batch, 3, MSG_DONTWAIT, NULL));
  SHOW(sendmmsg(fd, batch, 3, 0));
  SHOW(recvmmsg(fd, batch + 1, 2, 0, NULL), batch[2].msg_len);
  SHOW(recvmmsg(fd, batch, 3, MSG_WAITFORONE, NULL));
  SHOW(batch[0].msg_hdr.msg_flags);
}

CASE(interfaces) {
  int fd = socket(AF_INET, SOCK_DGRAM, 0);
  struct ifreq first;
  struct ifconf list = {sizeof first + 1, {(char *)&first}};
  SHOW(ioctl(fd, SIOCGIFCONF, &list), list.ifc_len);
  puts(first.ifr_name);
  SHOW(((struct sockaddr_in *)&first.ifr_addr)->sin_addr.s_addr);
  SHOW(ioctl(fd, SIOCGIFNETMASK, &first), ((struct sockaddr_in *)&first.ifr_addr)->sin_addr.s_addr);
  SHOW(ioctl(fd, SIOCGIFFLAGS, &first), first.ifr_flags);
  SHOW(ioctl(fd, SIOCGIFHWADDR, &first), first.ifr_hwaddr.sa_family);
  SHOW(ioctl(fd, SIOCGIFINDEX, &first), first.ifr_ifindex);
  SHOW(ioctl(fd, SIOCGIFINDEX, &(struct ifreq){.ifr_name = "missing"}));
}
