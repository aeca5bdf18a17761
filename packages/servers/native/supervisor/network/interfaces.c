#include "network/interfaces.h"

#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>

#include "core/call-table.h"
#include "core/machine.h"
#include "core/tracee.h"

enum { PREFIX_BITS = 8, NAME_BYTES = 8, INTERFACE_COUNT = 2, MTU_BYTES = 1500 };

struct interface {
  int index, type, flags;
  char name[NAME_BYTES];
  in_addr_t address;
};

static struct interface interface_at(int index) {
  int flags = IFF_UP | IFF_RUNNING;
  if (index == LOOPBACK_INDEX)
    return (struct interface){index, ARPHRD_LOOPBACK, flags | IFF_LOOPBACK, "lo", htonl(INADDR_LOOPBACK)};
  return (struct interface){index, ARPHRD_ETHER, flags, "eth0", node_address};
}

/* ---- Netlink ---- */

static void add_message(struct stream *socket, struct nlmsghdr header, const void *body, size_t length) {
  header.nlmsg_len = NLMSG_LENGTH(length);
  header.nlmsg_flags = NLM_F_MULTI;
  header.nlmsg_pid = NETLINK_PORT;
  add_input(socket, &header, sizeof header);
  add_input(socket, body, length);
}

static void add_link(struct stream *socket, struct nlmsghdr header, const struct interface *interface) {
  struct {
    struct ifinfomsg link;
    struct rtattr attribute;
    char name[NAME_BYTES];
  } body = {
    {.ifi_type = interface->type, .ifi_index = interface->index, .ifi_flags = interface->flags},
    {RTA_LENGTH(strlen(interface->name) + 1), IFLA_IFNAME},
  };
  memcpy(body.name, interface->name, NAME_BYTES);
  header.nlmsg_type = RTM_NEWLINK;
  add_message(socket, header, &body, sizeof body.link + RTA_ALIGN(body.attribute.rta_len));
}

static void add_address(struct stream *socket, struct nlmsghdr header, const struct interface *interface) {
  struct {
    struct ifaddrmsg owner;
    struct rtattr attribute;
    in_addr_t address;
  } body = {
    {.ifa_family = AF_INET, .ifa_prefixlen = PREFIX_BITS, .ifa_index = interface->index},
    {RTA_LENGTH(sizeof(in_addr_t)), IFA_ADDRESS},
    interface->address,
  };
  header.nlmsg_type = RTM_NEWADDR;
  add_message(socket, header, &body, sizeof body);
}

long answer_netlink(struct stream *socket, const void *bytes, size_t length) {
  struct nlmsghdr header;
  if (length < sizeof header) return -EINVAL;
  memcpy(&header, bytes, sizeof header);
  /* The list of routes is empty. */
  if (header.nlmsg_type != RTM_GETLINK && header.nlmsg_type != RTM_GETADDR && header.nlmsg_type != RTM_GETROUTE)
    return refuse(EOPNOTSUPP, "send of the netlink message %d", header.nlmsg_type);
  for (int index = 1; index <= INTERFACE_COUNT; index += 1) {
    struct interface interface = interface_at(index);
    if (header.nlmsg_type == RTM_GETLINK) add_link(socket, header, &interface);
    if (header.nlmsg_type == RTM_GETADDR) add_address(socket, header, &interface);
  }
  header.nlmsg_type = NLMSG_DONE;
  add_message(socket, header, &(int){0}, sizeof(int));
  return length;
}

/* ---- netdevice(7) ioctls ---- */

static void put_address(struct ifreq *request, in_addr_t address) {
  struct sockaddr_in name = {.sin_family = AF_INET, .sin_addr = {address}};
  memcpy(&request->ifr_addr, &name, sizeof name);
}

static struct ifreq describe(struct interface interface, unsigned command) {
  struct ifreq answer;
  memset(&answer, 0, sizeof answer);
  strcpy(answer.ifr_name, interface.name);
  switch (command) {
    case SIOCGIFADDR: put_address(&answer, interface.address); break;
    case SIOCGIFNETMASK: put_address(&answer, htonl(~0U << (32 - PREFIX_BITS))); break;
    case SIOCGIFFLAGS: answer.ifr_flags = interface.flags; break;
    case SIOCGIFMTU: answer.ifr_mtu = MTU_BYTES; break;
    case SIOCGIFHWADDR:
      answer.ifr_hwaddr.sa_family = interface.type;
      /* Programs derive ids from the MAC address, so each node needs a unique one. */
      if (interface.type == ARPHRD_ETHER) memcpy(answer.ifr_hwaddr.sa_data + 2, &interface.address, sizeof(in_addr_t));
      break;
    default: answer.ifr_ifindex = interface.index;
  }
  return answer;
}

long list_interfaces(address_t argument) {
  struct ifconf list;
  TRY(READ(argument, list));
  struct ifreq all[INTERFACE_COUNT];
  for (int i = 0; i < INTERFACE_COUNT; i += 1) all[i] = describe(interface_at(i + 1), SIOCGIFADDR);
  list.ifc_len = list.ifc_buf == NULL ? sizeof all : MIN(sizeof all, MAX(list.ifc_len, 0) / sizeof *all * sizeof *all);
  if (list.ifc_buf != NULL) TRY(write_memory((address_t)list.ifc_buf, all, list.ifc_len));
  return WRITE(argument, list);
}

long describe_interface(unsigned command, address_t argument) {
  struct ifreq request;
  TRY(READ(argument, request));
  for (int index = 1; index <= INTERFACE_COUNT; index += 1) {
    struct ifreq answer = describe(interface_at(index), command);
    if (command == SIOCGIFNAME ? request.ifr_ifindex == index : strcmp(request.ifr_name, answer.ifr_name) == 0)
      return WRITE(argument, answer);
  }
  return -ENODEV;
}
