/* Threads, processes and memory. Included by ../calls.c. */

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_barrier_t barrier;
static pthread_t first_thread;

static void *increment(void *unused) {
  pthread_barrier_wait(&barrier);
  pthread_mutex_lock(&mutex);
  int old = number;
  sched_yield();
  number = old + 1;
  pthread_mutex_unlock(&mutex);
  return NULL;
}

static void *join_first(void *unused) { return (void *)SHOW(pthread_join(first_thread, NULL)); }

CASE(threads) {
  pthread_t threads[8];
  pthread_barrier_init(&barrier, NULL, 8);
  for (int i = 0; i < 8; i += 1) threads[i] = start_thread(increment);
  for (int i = 0; i < 8; i += 1) pthread_join(threads[i], NULL);
  SHOW(number);
  SHOW(syscall(SYS_futex, &number, FUTEX_WAIT, 0, NULL));
  SHOW(syscall(SYS_futex, &number, FUTEX_WAIT, number, &MILLISECOND));
  SHOW(syscall(SYS_futex, &number, FUTEX_WAKE, 1));
  first_thread = pthread_self();
  SHOW(pthread_getattr_np(first_thread, &(pthread_attr_t){0}));
  start_thread(join_first);
  pthread_exit(NULL);
}

static void *wait_forever(void *unused) { return (void *)(long)pause(); }

static pid_t fork_two_threads(void) {
  pid_t child = fork();
  if (child == 0) pthread_join(start_thread(wait_forever), NULL);
  usleep(1000);
  return child;
}

CASE(processes) {
  SHOW(wait(NULL));
  pid_t child = fork_two_threads();
  SHOW(waitpid(child, NULL, WNOHANG));
  SHOW(setpgid(child, 0), kill(-child, SIGTERM));
  siginfo_t info;
  SHOW(waitid(P_PID, child, &info, WEXITED | WNOWAIT), info.si_status);
  SHOW(kill(child, 0));
  SHOW(status_of(child));
  SHOW(kill(child, 0));
  child = fork_two_threads();
  SHOW(kill(child, SIGKILL), status_of(child));
  signal(SIGCHLD, SIG_IGN);
  if (fork() == 0) exit(0);
  SHOW(wait(NULL));
}

CASE(programs) {
  pid_t child;
  SHOW(posix_spawn(&child, "missing", NULL, NULL, (char *[]){"missing", NULL}, environ));
  int script = creat("script", 0700);
  dprintf(script, "#!/bin/sh\necho $0 $1 $NAME | { read line; echo $line; }; exit 3\n");
  close(script);
  posix_spawn(&child, "./script", NULL, NULL, (char *[]){"script", "word", NULL}, (char *[]){"NAME=value", NULL});
  SHOW(status_of(child));
  pipe2(ends, O_CLOEXEC);
  start_thread(wait_forever);
  execl("/proc/self/exe", "calls", "descriptors", NULL);
}

CASE(memory) {
  int page = getpagesize();
  char *first = mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  strcpy(first, "kept");
  SHOW(mmap(first, page, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) != first);
  SHOW(mmap(NULL, 0, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  SHOW(mmap(NULL, 1UL << 62, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  puts(mremap(first, page, 1 << 24, MREMAP_MAYMOVE));
  char *heap = sbrk(4 * page);
  heap[2 * page] = 1;
  SHOW(sbrk(-4 * page), sbrk(4 * page), heap[2 * page]);
  int fd = open("a", O_RDWR | O_CREAT, 0600);
  ftruncate(fd, page);
  char *mapped = strcpy(mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0), "m");
  SHOW(msync(mapped, page, MS_SYNC), read(fd, text, 1), text[0]);
  int segment = shmget(IPC_PRIVATE, page, IPC_CREAT | 0600);
  sem_t *semaphore = shmat(segment, NULL, 0);
  shmctl(segment, IPC_RMID, NULL);
  sem_init(semaphore, 1, 0);
  if (fork() == 0) exit(usleep(1000) + sem_post(semaphore));
  SHOW(sem_wait(semaphore), shmdt(semaphore));
}

CASE(segments) {
  int key = 0x62000000 | getpid(), segment = shmget(key, 100, IPC_CREAT | 0600);
  SHOW(shmget(key, 0, 0) == segment);
  SHOW(shmget(key, 101, IPC_CREAT));
  SHOW(shmget(key, 100, IPC_CREAT | IPC_EXCL));
  char *first = shmat(segment, NULL, 0), *second = shmat(segment, NULL, SHM_RDONLY);
  SHOW(shmat(segment, first, 0));
  SHOW(shmctl(segment, IPC_RMID, NULL), shmget(key, 0, 0));
  SHOW(*first = 7, shmdt(first), *second);
  SHOW(shmdt(first));
}

static pthread_mutex_t *robust;

static void *lock_robust(void *unused) { return (void *)(long)pthread_mutex_lock(robust); }

static void take_over(void) {
  SHOW(pthread_mutex_lock(robust) == EOWNERDEAD);
  pthread_mutex_consistent(robust);
  pthread_mutex_unlock(robust);
}

CASE(robust_mutexes) {
  pthread_mutexattr_t kind;
  pthread_mutexattr_init(&kind);
  pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
  pthread_mutexattr_setpshared(&kind, PTHREAD_PROCESS_SHARED);
  robust = mmap(NULL, sizeof *robust, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  pthread_mutex_init(robust, &kind);
  pthread_join(start_thread(lock_robust), NULL);
  take_over();
  pipe(ends);
  for (int end = 0; end < 4; end += 1) {
    if (fork() == 0) {
      lock_robust(NULL);
      write(ends[1], "a", 1);
      usleep(1000);
      if (end == 3) execl("/bin/true", "true", NULL);
      exit(end > 0 && raise(end == 1 ? SIGKILL : SIGTERM));
    }
    read(ends[0], text, 1);
    take_over();
  }
}
