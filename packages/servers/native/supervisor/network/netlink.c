#include "network/netlink.h"

#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>

#include "core/call-table.h"
#include "core/machine.h"

enum { PREFIX_BITS = 8, NAME_BYTES = 8 };

struct interface {
  int index, type, flags;
  char name[NAME_BYTES];
  in_addr_t address;
};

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
  struct interface interfaces[] = {
    {1, ARPHRD_LOOPBACK, IFF_UP | IFF_RUNNING | IFF_LOOPBACK, "lo", htonl(INADDR_LOOPBACK)},
    {2, ARPHRD_ETHER, IFF_UP | IFF_RUNNING, "eth0", node_address},
  };
  struct nlmsghdr header;
  if (length < sizeof header) return -EINVAL;
  memcpy(&header, bytes, sizeof header);
  /* The list of routes is empty. */
  if (header.nlmsg_type != RTM_GETLINK && header.nlmsg_type != RTM_GETADDR && header.nlmsg_type != RTM_GETROUTE)
    return refuse(EOPNOTSUPP, "send of the netlink message %d", header.nlmsg_type);
  for (size_t i = 0; i < COUNT_OF(interfaces); i += 1) {
    if (header.nlmsg_type == RTM_GETLINK) add_link(socket, header, &interfaces[i]);
    if (header.nlmsg_type == RTM_GETADDR) add_address(socket, header, &interfaces[i]);
  }
  header.nlmsg_type = NLMSG_DONE;
  add_message(socket, header, &(int){0}, sizeof(int));
  return length;
}
