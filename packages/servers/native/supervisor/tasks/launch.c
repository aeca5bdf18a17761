#include "tasks/launch.h"

#include <dirent.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include "core/call-table.h"
#include "core/tracee.h"
#include "files/paths.h"
#include "files/standard-streams.h"
#include "tasks/memory.h"
#include "tasks/scheduler.h"

/* With PTRACE_O_EXITKILL, the kernel kills the server if the supervisor is killed. */
static const long TRACE_OPTIONS = PTRACE_O_EXITKILL | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACESECCOMP |
                                  PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC;

static cpu_set_t allowed_processors;

static void stay_on_processor(void) {
  sched_getaffinity(0, sizeof allowed_processors, &allowed_processors);
  cpu_set_t processors = {0};
  CPU_SET(sched_getcpu(), &processors);
  sched_setaffinity(0, sizeof processors, &processors);
}

void leave_processor(void) {
  if (CPU_COUNT(&allowed_processors) > 0) sched_setaffinity(0, sizeof allowed_processors, &allowed_processors);
}

/* ---- In the child ---- */

static void set_real_limit(int resource, rlim_t value) {
  struct rlimit limit;
  getrlimit(resource, &limit);
  limit.rlim_cur = MIN(value, limit.rlim_max);
  setrlimit(resource, &limit);
}

static void replace_real_descriptors(void) {
  dup2(socket(AF_UNIX, SOCK_STREAM, 0), STDOUT_FILENO);
  dup2(STDOUT_FILENO, STDERR_FILENO);
  dup2(streams_connection < 0 ? open("/dev/null", O_RDONLY) : STDOUT_FILENO, STDIN_FILENO);
  DIR *descriptors = opendir("/proc/self/fd");
  for (struct dirent *entry; descriptors != NULL && (entry = readdir(descriptors)) != NULL;)
    if (atoi(entry->d_name) > STDERR_FILENO) fcntl(atoi(entry->d_name), F_SETFD, FD_CLOEXEC);
}

static void remove_server_prefixes(void) {
  for (char **variable = environ; *variable != NULL; variable += 1)
    if (strncmp(*variable, SERVER_PREFIX, strlen(SERVER_PREFIX)) == 0) *variable += strlen(SERVER_PREFIX);
}

/* Waits on `gate` until this process is traced, then runs the server. Exits with `errno` if the filter fails. */
static _Noreturn void become_server(char **command, const int gate[2]) {
  close(gate[1]);
  if (read(gate[0], &(char){0}, 1) != 1) _exit(0);
  setsid();
  replace_real_descriptors();
  remove_server_prefixes();
  for (int number = 1; number < NSIG; number += 1) signal(number, SIG_DFL);
  set_real_limit(RLIMIT_NOFILE, RLIM_INFINITY);
  set_real_limit(RLIMIT_STACK, STACK_BYTES);
  set_real_limit(RLIMIT_CORE, 0);
  /* In a short run, zeroing huge pages costs more time than they save. */
  prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0);
  if (!install_filter()) _exit(errno);
  execv(command[0], command);
  dprintf(STDERR_FILENO, "cannot start %s: %s\n", command[0], strerror(errno));
  _exit(127);
}

/* ---- In the supervisor ---- */

static void await_first_call(void) {
  int status = 0;
  while (waitpid(current->tid, &status, __WALL) < 0 && errno == EINTR) {}
  if (!WIFSTOPPED(status)) {
    note_end(current->tid, status);
    errno = WIFEXITED(status) ? WEXITSTATUS(status) : EPERM;
    fail_as_forbidden("seccomp");
  }
  enter_call();
  if (read_memory(SHARED_ADDRESS, &(char){0}, 1) < 0) fail_as_forbidden("process_vm_readv");
}

/* Returns the main process's initial umask and resource limits. */
static struct inherited first_inheritance(void) {
  struct inherited inherited = {.umask = 022};
  for (int i = 0; i < RLIM_NLIMITS; i += 1) inherited.limits[i] = (struct rlimit){RLIM_INFINITY, RLIM_INFINITY};
  inherited.limits[RLIMIT_NOFILE] = (struct rlimit){4096, MAX_DESCRIPTORS};
  inherited.limits[RLIMIT_STACK] = (struct rlimit){STACK_BYTES, STACK_BYTES};
  inherited.limits[RLIMIT_CORE] = (struct rlimit){0, 0};
  return inherited;
}

void launch_server(char **command) {
  int gate[2];
  require(chdir(real_directory) == 0 && chdir("data") == 0, "enter the server's folder");
  require(pipe(gate) == 0, "create a pipe");
  stay_on_processor();
  pid_t pid = fork();
  require(pid >= 0, "start a process");
  if (pid == 0) become_server(command, gate);
  current = add_process(pid, NULL);
  current->process->inherited = first_inheritance();
  add_standard_descriptors();
  if (ptrace(PTRACE_SEIZE, pid, 0, TRACE_OPTIONS) < 0) fail_as_forbidden("ptrace");
  write_all(gate[1], "", 1);
  close(gate[0]);
  close(gate[1]);
  await_first_call();
}
