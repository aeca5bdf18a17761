/* The simulated machine: one processor, 4 GB of memory, one user, and a few files in /etc, /proc and /sys. */
#pragma once

#include "core/supervisor.h"

/* The server's user id and group id. */
enum { USER_ID = 1000 };

/* The node's IPv4 address, in network byte order. */
extern uint32_t node_address;

/* How often /etc/hosts has changed since the boot. */
extern int hosts_changes;

void create_machine(void);

/* Applies the REQUEST_BOOT payload and empties the temporary folders. */
void reset_machine(uint32_t seed, const char *description);

void set_hosts(const char *text);

/* Updates a file that depends on the current process or the time, before it is opened. */
void refresh_invented_file(const char *path);

long on_uname(address_t names);
long on_sysinfo(address_t info);
long on_getrusage(int who, address_t usage);
long on_getcpu(address_t processor, address_t node);
long on_sched_getaffinity(int id, unsigned length, address_t set);
long on_sched_getparam(int id, address_t priority);
long on_getpriority(void);
long on_getuid(void);
long on_getresuid(address_t real, address_t effective, address_t saved);
long on_setuid(int id);
long on_setreuid(int real, int effective);
long on_setresuid(int real, int effective, int saved);
long on_prlimit64(int id, int resource, address_t limit, address_t old_limit);
long on_getrlimit(int resource, address_t limit);
long on_setrlimit(int resource, address_t limit);
