/* Signals. Included by ../calls.c. */

static volatile int handled, sender;

static void note_signal(int signal, siginfo_t *info, void *context) {
  handled += 1;
  sender = info->si_pid;
}

static void handle(int signal, int flags) {
  sigaction(signal, &(struct sigaction){.sa_sigaction = note_signal, .sa_flags = SA_SIGINFO | flags}, NULL);
}

static sigset_t block(int signal) {
  sigset_t set = {0};
  sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, NULL);
  return set;
}

CASE(signals) {
  handle(SIGUSR1, 0);
  SHOW(kill(getpid(), SIGUSR1), handled);
  SHOW(sender == getpid());
  sigset_t set = block(SIGUSR1), none = {0};
  SHOW(raise(SIGUSR1), usleep(1000), handled);
  SHOW(sigsuspend(&none));
  SHOW(raise(SIGUSR1), handled);
  SHOW(ppoll(NULL, 0, NULL, &none));
  SHOW(sigtimedwait(&set, NULL, &MILLISECOND));
  pid_t child = fork();
  if (child == 0) exit(usleep(1000) + kill(getppid(), SIGUSR1));
  struct signalfd_siginfo record;
  SHOW(read(signalfd(-1, &set, 0), &record, sizeof record), record.ssi_pid == child);
  timer_t timer;
  siginfo_t info;
  timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_signo = SIGUSR1, .sigev_value.sival_int = 7}, &timer);
  timer_settime(timer, 0, &(struct itimerspec){.it_value = MILLISECOND}, NULL);
  SHOW(sigwaitinfo(&set, &info), info.si_int);
  SHOW(handled);
}

CASE(interruptions) {
  pipe(ends);
  handle(SIGALRM, 0);
  setitimer(ITIMER_REAL, &(struct itimerval){{0, 2000}, {0, 2000}}, NULL);
  SHOW(read(ends[0], text, 1));
  handle(SIGALRM, SA_RESTART);
  SHOW(pause());
  SHOW(sleep(1000) > 0);
  SHOW(poll(NULL, 0, -1));
  start_thread(write_later);
  SHOW(read(ends[0], text, 1));
  signal(SIGALRM, SIG_IGN);
  if (fork() == 0) exit(0);
  SHOW(usleep(10000));
}
