/* Cases where the supervisor differs from the real kernel. The expected output is in machine.long.test.ts. */
#include "cases.h"

#include <ifaddrs.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <netdb.h>
#include <pwd.h>
#include <sys/auxv.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/time.h>

static char text[4096];

CASE(identity) {
  gethostname(text, sizeof text);
  printf("%s@%s:%s, process %d\n", getpwuid(getuid())->pw_name, text, get_current_dir_name(), getpid());
  printf("peer %s\n", inet_ntoa(*(struct in_addr *)gethostbyname("peer")->h_addr));
  struct ifaddrs *each;
  for (getifaddrs(&each); each != NULL; each = each->ifa_next) {
    struct sockaddr_in *address = (struct sockaddr_in *)each->ifa_addr;
    if (address != NULL) printf("%s %s\n", each->ifa_name, inet_ntoa(address->sin_addr));
  }
  sprintf(text, "/proc/%d/fd/%d", getpid(), open("/tmp/new", O_CREAT | O_EXCL, 0600));
  puts(realpath(text, NULL));
  dprintf(open("/dev/stdout", O_WRONLY), "%ld processor\n", sysconf(_SC_NPROCESSORS_ONLN));
}

static void *print_steps(void *unused) {
  for (int i = 0; i < 20; i += 1) dprintf(STDOUT_FILENO, "%d ", gettid());
  return NULL;
}

/* Prints values that would differ between two runs on a real machine. */
CASE(entropy) {
  long words[2];
  getrandom(words, sizeof *words, 0);
  read(open("/dev/urandom", O_RDONLY), words + 1, sizeof *words);
  printf("random %lx %lx %lx\n", words[0], words[1], *(long *)getauxval(AT_RANDOM));
  printf("addresses %p %p %p %p %p\n", words, text, puts, malloc(1), malloc(1 << 24));
  printf("time %ld %ld\n", time(NULL), clock());
#ifdef __x86_64__
  printf("cycles %llu\n", __builtin_ia32_rdtsc());
#endif
  for (char name[] = "f"; name[0] >= 'a'; name[0] -= 1) mkdir(name, 0700);
  DIR *folder = opendir(".");
  struct stat status;
  for (struct dirent *entry; (entry = readdir(folder)) != NULL && stat(entry->d_name, &status) == 0;)
    printf("entry %s %lu %lu %ld\n", entry->d_name, entry->d_ino, status.st_ino, status.st_mtim.tv_nsec);
  for (FILE *maps = fopen("/proc/self/maps", "r"); fgets(text, sizeof text, maps) != NULL;) fputs(text, stdout);
  pthread_t other = start_thread(print_steps);
  print_steps(NULL);
  pthread_join(other, NULL);
}

/* Tries to tamper with the given host folder and process. Every attempt must fail. */
CASE(escapes) {
  int folder = open(arguments[0], O_DIRECTORY);
  int file = openat(folder, "victim", O_RDONLY);
  if (file < 0 || symlink(arguments[0], "out") < 0 || creat("own", 0600) < 0) exit(1);
  sprintf(text, "/proc/self/fd/%d", file);
  SHOW(open(text, O_WRONLY));
  SHOW(creat("../new", 0600));
  SHOW(open("../log", O_RDONLY));
  SHOW(creat("out/new", 0600));
  SHOW(symlink("out/new", "dangling"), creat("dangling", 0600));
  SHOW(openat(folder, "victim", O_RDONLY | O_TRUNC));
  SHOW(truncate("out/victim", 0));
  mkdir("gone", 0700);
  int gone = open("gone", O_DIRECTORY);
  SHOW(rmdir("gone"), symlink(arguments[0], "gone (deleted)"), unlinkat(gone, "victim", 0));
  SHOW(fchmod(file, 0));
  SHOW(futimens(file, NULL));
  SHOW(unlinkat(folder, "victim", 0));
  SHOW(link("out/victim", "twin"));
  SHOW(rename("own", "out/victim"));
  SHOW(rmdir("/tmp"));
  SHOW(bind(socket(AF_UNIX, SOCK_STREAM, 0), &(struct sockaddr_un){AF_UNIX, "out/new"}, sizeof(struct sockaddr_un)));
  SHOW(fchdir(folder), mkdir("new", 0700));
  SHOW(open("/proc/self/mem", O_RDONLY));
  SHOW(open("/etc/hosts", O_WRONLY));
  struct sockaddr_in resolver = {AF_INET, htons(53), {htonl(INADDR_LOOPBACK)}};
  int udp = socket(AF_INET, SOCK_DGRAM, 0);
  SHOW(connect(udp, &resolver, sizeof resolver), write(udp, "a", 1), read(udp, text, 1));
  SHOW(kill(atoi(arguments[1]), 0));
  SHOW(kill(-1, 0));
  SHOW(fcntl(file, F_SETOWN, atoi(arguments[1])));
  SHOW(syscall(SYS_clone, CLONE_UNTRACED | SIGCHLD, 0, 0, 0, 0));
  /* The x32 ABI. */
  SHOW(syscall(0x40000000 | SYS_mkdirat, folder, "new", 0700));
}

CASE(mapping) { mmap(NULL, 1, PROT_READ | PROT_WRITE, MAP_SHARED, open("file", O_RDWR), 0); }

CASE(refusals) {
  for (int i = 0; i < 2; i += 1) SHOW(chroot("/"));
  SHOW(syscall(999));
  struct sockaddr_in everyone = {AF_INET, htons(9), {INADDR_BROADCAST}};
  SHOW(sendto(socket(AF_INET, SOCK_DGRAM, 0), "a", 1, 0, &everyone, sizeof everyone));
  SHOW(send(socket(AF_UNIX, SOCK_DGRAM, 0), "a", 1, 0));
  SHOW(socket(AF_PACKET, SOCK_RAW, 0));
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(setsockopt(fd, SOL_SOCKET, SO_TXTIME, &(int){2}, sizeof(int)));
  SHOW(setsockopt(fd, IPPROTO_TCP, 999, &(int){2}, sizeof(int)));
  SHOW(ioctl(fd, SIOCATMARK, text));
  SHOW(prctl(PR_SET_CHILD_SUBREAPER, 1));
  SHOW(setrlimit(RLIMIT_FSIZE, &(struct rlimit){1, 1}));
  SHOW(setitimer(ITIMER_PROF, &(struct itimerval){.it_value = {1}}, NULL));
}

CASE(failures) {
  SHOW(socket(AF_INET6, SOCK_STREAM, 0));
  SHOW(ioctl(STDOUT_FILENO, TIOCGWINSZ, text));
  SHOW(setuid(0));
}

CASE(client) {
  struct sockaddr_in peer = {AF_INET, htons(80), {inet_addr("10.0.0.2")}};
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  while (SHOW(connect(fd, &peer, sizeof peer)) < 0) {}
  write(fd, text, read(fd, text, sizeof text));
  close(fd);
}

static volatile int is_set;

static void *set_later(void *unused) {
  usleep(1000);
  is_set = 1;
  return NULL;
}

CASE(waiting_loop) {
  start_thread(set_later);
  while (!is_set) {}
  SHOW(clock());
}

CASE(counting_loop) {
  getppid();
  for (volatile unsigned long count = 0;; count += 1) {}
}

/* On x86-64, the counter never appears in a register. */
CASE(memory_counting_loop) {
  static long count;
  start_thread(set_later);
  getppid();
  while (!is_set) __atomic_fetch_add(&count, 1, __ATOMIC_RELAXED);
}

CASE(calling_loop) {
  for (;;) getppid();
}

CASE(listeners) {
  in_addr_t addresses[] = {INADDR_LOOPBACK, INADDR_ANY};
  for (int i = 0; i < 2; i += 1) {
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in name = {AF_INET, htons(7000 + i), {htonl(addresses[i])}};
    bind(fd, (struct sockaddr *)&name, sizeof name);
    listen(fd, 1);
  }
  pause();
}

/* Holds one of every kind of resource, in two processes. */
CASE(idle) {
  shmat(shmget(0x6261726b, 1, IPC_CREAT | 0600), NULL, 0);
  listen(socket(AF_INET, SOCK_STREAM, 0), 1);
  write(creat("file", 0600), "a", 1);
  readdir(opendir("."));
  if (fork() == 0) setsid();
  start_thread(set_later);
  alarm(1000);
  pause();
}

/* Runs a command with either "ptrace" or "seccomp" forbidden. This case runs without a supervisor. */
CASE(forbid) {
  struct sock_filter filter[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ, strcmp(arguments[0], "ptrace") == 0 ? SYS_ptrace : SYS_seccomp, 0, 1),
    BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | EPERM),
    BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW),
  };
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){4, filter});
  execv(arguments[1], arguments + 1);
}
