#include "core/machine.h"

#include <arpa/inet.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "core/call-table.h"
#include "core/random.h"
#include "core/tracee.h"
#include "files/paths.h"
#include "tasks/memory.h"
#include "time/clock.h"

struct entry {
  const char *path, *text;
};

static const struct entry FILES[] = {
  {"/etc/group", "root:x:0:\nbarksim:x:1000:\n"},
  {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n"},
  {"/etc/passwd", "root:x:0:0::/root:/bin/sh\nbarksim:x:1000:1000::/data:/bin/sh\n"},
  {"/etc/resolv.conf", ""},
  {"/proc/cpuinfo", "processor\t: 0\nmodel name\t: simulated\ncpu MHz\t\t: 2000.000\nphysical id\t: 0\n"
                    "core id\t\t: 0\ncpu cores\t: 1\nflags\t\t: fpu\n\n"},
  {"/proc/loadavg", "0.00 0.00 0.00 1/1 100\n"},
  {"/proc/meminfo", "MemTotal: 4194304 kB\nMemFree: 3145728 kB\nMemAvailable: 3145728 kB\nBuffers: 0 kB\n"
                    "Cached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\n"},
  {"/proc/self/maps", ""},
  {"/proc/self/stat", "100 (server) S 1 100 100 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 1 104857600 2560 "
                      "0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n"},
  {"/proc/self/statm", "25600 2560 0 0 0 0 0\n"},
  {"/proc/stat", "cpu  1 0 1 1 0 0 0 0 0 0\ncpu0 1 0 1 1 0 0 0 0 0 0\nbtime 1700000000\n"},
  {"/proc/sys/net/core/somaxconn", "4096\n"},
  {"/proc/sys/vm/overcommit_memory", "1\n"},
  {"/sys/devices/system/cpu/online", "0\n"},
  {"/sys/devices/system/cpu/possible", "0\n"},
};

static const struct entry LINKS[] = {
  {"/dev/fd", "/proc/self/fd"},
  {"/dev/stdin", "/proc/self/fd/0"},
  {"/dev/stdout", "/proc/self/fd/1"},
  {"/dev/stderr", "/proc/self/fd/2"},
};

static const char *const TEMPORARY_FOLDERS[] = {"/tmp", "/var/tmp", "/dev/shm"};

uint32_t node_address;
int hosts_changes;

static struct utsname system_names = {"Linux", "", "6.1.0", "#1", ARCH_NAME};

/* ---- Files ---- */

/* Creates a virtual path's parent folders and returns its real path. */
static const char *create_parents(const char *path) {
  char *real = strdupa(real_machine_path(path));
  for (char *slash = real + strlen(real_directory); (slash = strchr(slash + 1, '/')) != NULL;) {
    *slash = 0;
    require(mkdir(real, 0755) == 0 || errno == EEXIST, "create a folder");
    *slash = '/';
  }
  return real_machine_path(path);
}

/* Avoids O_TRUNC, which would make ext4 flush the file to the real disk. */
static void write_file(const char *path, const char *text) {
  int fd = open(create_parents(path), O_WRONLY | O_CREAT, 0644);
  require(fd >= 0 && write_all(fd, text, strlen(text)) && ftruncate(fd, strlen(text)) == 0, "write a file");
  close(fd);
}

void create_machine(void) {
  remove_tree(real_machine_path(""));
  create_parents("/run/");
  for (size_t i = 0; i < COUNT_OF(FILES); i += 1) write_file(FILES[i].path, FILES[i].text);
  for (size_t i = 0; i < COUNT_OF(LINKS); i += 1)
    require(symlink(LINKS[i].text, create_parents(LINKS[i].path)) == 0, "create a link");
}

/* Every start counts as a reboot, as it does for /tmp. */
static void write_boot_id(uint32_t seed) {
  char text[40];
  uint64_t bits = mix_bits(seed);
  snprintf(text, sizeof text, "%08x-0000-4000-8000-%012lx\n", seed, bits >> 16);
  write_file("/proc/sys/kernel/random/boot_id", text);
}

void reset_machine(uint32_t seed, const char *description) {
  char address[INET_ADDRSTRLEN] = "";
  memset(system_names.nodename, 0, sizeof system_names.nodename);
  sscanf(description, "%15s %64[^\n]", address, system_names.nodename);
  node_address = inet_addr(address);
  const char *line_end = strchr(description, '\n');
  write_file("/etc/hosts", line_end == NULL ? "" : line_end + 1);
  hosts_changes = 0;
  write_file("/etc/hostname", system_names.nodename);
  write_file("/proc/self/maps", "\n");
  write_file("/proc/uptime", "\n");
  write_boot_id(seed);
  for (size_t i = 0; i < COUNT_OF(TEMPORARY_FOLDERS); i += 1) {
    const char *real = create_parents(TEMPORARY_FOLDERS[i]);
    remove_tree(real);
    require(mkdir(real, 0700) == 0, "create a folder");
  }
}

void set_hosts(const char *text) {
  write_file("/etc/hosts", text);
  hosts_changes += 1;
}

void refresh_invented_file(const char *path) {
  bool is_uptime = strcmp(path, "/proc/uptime") == 0;
  if (!is_uptime && strcmp(path, "/proc/self/maps") != 0) return;
  char *text;
  size_t length;
  FILE *output = open_memstream(&text, &length);
  require(output != NULL, "allocate memory");
  if (is_uptime) fprintf(output, "%.2f 0.00\n", (double)shared->now_nanos / SECOND);
  else print_mappings(output);
  fclose(output);
  write_file(path, text);
  free(text);
}

/* ---- Calls ---- */

long on_uname(address_t names) { return WRITE(names, system_names); }

long on_sysinfo(address_t info) {
  static struct sysinfo shown = {.totalram = 4 * GIGABYTE, .freeram = 3 * GIGABYTE, .procs = 1, .mem_unit = 1};
  shown.uptime = shared->now_nanos / SECOND;
  return WRITE(info, shown);
}

long on_getrusage(int who, address_t usage) { return write_zeros(usage, sizeof(struct rusage)); }

long on_getcpu(address_t processor, address_t node) {
  TRY(WRITE_OPTIONAL(processor, (int){0}));
  return WRITE_OPTIONAL(node, (int){0});
}

long on_sched_getaffinity(int id, unsigned length, address_t set) {
  uint64_t processors = 1;
  if (length < sizeof processors) return -EINVAL;
  TRY(WRITE(set, processors));
  return sizeof processors;
}

long on_sched_getparam(int id, address_t priority) { return write_zeros(priority, sizeof(int)); }

long on_getpriority(void) { return NZERO; }

long on_getuid(void) { return USER_ID; }

long on_getresuid(address_t real, address_t effective, address_t saved) {
  uid_t id = USER_ID;
  TRY(WRITE(real, id));
  TRY(WRITE(effective, id));
  return WRITE(saved, id);
}

static bool keeps_id(int id) { return id == USER_ID || id == -1; }

long on_setresuid(int real, int effective, int saved) {
  return keeps_id(real) && keeps_id(effective) && keeps_id(saved) ? 0 : -EPERM;
}

long on_setreuid(int real, int effective) { return on_setresuid(real, effective, -1); }

long on_setuid(int id) { return on_setresuid(-1, id, -1); }

/* Limits are stored but not enforced. Servers use them to size their tables and stacks. */
long on_prlimit64(int id, int resource, address_t limit, address_t old_limit) {
  if (resource < 0 || resource >= RLIM_NLIMITS) return -EINVAL;
  struct rlimit old = current->process->inherited.limits[resource], wanted = old;
  if (limit != 0) TRY(READ(limit, wanted));
  if (wanted.rlim_cur > wanted.rlim_max) return -EINVAL;
  if (wanted.rlim_max > old.rlim_max) return -EPERM;
  bool expects_signal = (resource == RLIMIT_CPU || resource == RLIMIT_FSIZE) && wanted.rlim_cur != RLIM_INFINITY;
  if (expects_signal) return refuse(EPERM, "setrlimit of the resource %d", resource);
  current->process->inherited.limits[resource] = wanted;
  return WRITE_OPTIONAL(old_limit, old);
}

long on_getrlimit(int resource, address_t limit) { return on_prlimit64(0, resource, 0, limit); }

long on_setrlimit(int resource, address_t limit) { return on_prlimit64(0, resource, limit, 0); }
