#include "tasks/watchdog.h"

#include <elf.h>
#include <poll.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>

#include "core/call-table.h"
#include "core/random.h"
#include "core/tracee.h"
#include "tasks/memory.h"
#include "time/clock.h"

enum { TICK_MICROS = 25000, TICKS_PER_BUSY = 10 };
enum { FIRST_SUSPICION_MILLIS = 20, COMPARED_STACK_BYTES = 512 };
/* Single-stepping is slow, so the step budget scales with the time since the last progress to bound the overhead. */
enum { STEPS_PER_MILLI = 10, MAX_LOOP_STEPS = 10000 };
/*
 * The number of identical iterations that prove a busy-wait. On x86-64, a counter in memory may only be visible through
 * the parity flag, which never repeats a pattern this many times.
 */
enum { EQUAL_ROUNDS = 4 };

struct state {
  registers_t registers;
  char vector_registers[1024];
  char stack[COMPARED_STACK_BYTES];
};

/* A thread's states in one loop iteration. The smallest state is the same wherever the iteration began. */
struct round {
  uint64_t hash;
  struct state least;
};

int64_t max_busy_millis = 20000;

static volatile sig_atomic_t is_tick_due;
static bool is_ticking;
static int ticks_in_request;
/* CPU time: the total at the last tick (or -1), time since last idle, and time since the last progress (or -1). */
static int64_t last_total_millis = -1, busy_millis, stuck_millis;
static int64_t suspicion_millis;

/* Known loops are detected faster, because some servers hit them repeatedly, as MySQL does for each new thread. */
enum { MAX_KNOWN_LOOPS = 64, LOOP_BYTES = 32, FAST_TICK_MICROS = 1000, FAST_SUSPICION_MILLIS = 2 };
static address_t known_loops[MAX_KNOWN_LOOPS];
static int known_loop_count;

static void note_tick(int signal) { is_tick_due = true; }

static int tick_micros(void) { return known_loop_count == 0 ? TICK_MICROS : FAST_TICK_MICROS; }

static void set_ticks(int micros) {
  sigaction(SIGALRM, &(struct sigaction){.sa_handler = note_tick}, NULL);
  setitimer(ITIMER_REAL, &(struct itimerval){{0, micros}, {0, micros}}, NULL);
  is_ticking = micros != 0;
}

void start_watchdog(void) {
  ticks_in_request = 0;
  if (!is_ticking) set_ticks(tick_micros());
}

void stop_watchdog(void) { set_ticks(0); }

void note_rest(void) {
  last_total_millis = -1;
  busy_millis = 0;
}

void note_progress(void) {
  stuck_millis = -1;
  suspicion_millis = known_loop_count == 0 ? FIRST_SUSPICION_MILLIS : FAST_SUSPICION_MILLIS;
}

static int64_t processor_millis_of(pid_t pid) {
  clockid_t clock;
  struct timespec used = {0};
  if (clock_getcpuclockid(pid, &clock) == 0) clock_gettime(clock, &used);
  return nanos_of(used) / MILLISECOND;
}

static void count_processor_time(void) {
  int64_t total_millis = processor_millis_of(0);
  FOR_EACH(process, processes)
    if (!process->has_ended) total_millis += processor_millis_of(process->pid);
  int64_t millis = last_total_millis < 0 ? 0 : MAX(0, total_millis - last_total_millis);
  last_total_millis = total_millis;
  busy_millis += millis;
  stuck_millis = stuck_millis < 0 ? 0 : stuck_millis + millis;
}

static _Noreturn void report_spin(void) {
  ptrace(PTRACE_INTERRUPT, current->tid, 0, 0);
  while (waitpid(-1, NULL, __WALL) < 0 && errno == EINTR) {}
  address_t address = ARCH_PC(read_registers());
  struct mapping mapping = find_mapping(address);
  fail(RECORD_SPINS, busy_millis, "thread %d is at %s+0x%lx, and its last call was %s", current->id, mapping.name,
       address - mapping.start + mapping.offset, name_of_call(current->call.number));
}

void watch_running_thread(void) {
  if (!is_tick_due) return;
  is_tick_due = false;
  if (poll(&(struct pollfd){.fd = REQUESTS_FD}, 1, 0) > 0) quit();
  ticks_in_request += 1;
  if (ticks_in_request % (TICKS_PER_BUSY * TICK_MICROS / tick_micros()) == 0) {
    reply(RECORD_BUSY, 0);
    flush_replies();
  }
  count_processor_time();
  if (busy_millis > max_busy_millis) report_spin();
  if (current->is_in_call || stuck_millis < suspicion_millis) return;
  suspicion_millis = 4 * stuck_millis;
  ptrace(PTRACE_INTERRUPT, current->tid, 0, 0);
}

static struct state read_state(void) {
  struct state state = {read_registers()};
  struct iovec vectors = {state.vector_registers, sizeof state.vector_registers};
  ptrace(PTRACE_GETREGSET, current->tid, NT_FPREGSET, &vectors);
  READ(ARCH_SP(state.registers) - COMPARED_STACK_BYTES / 4, state.stack);
  return state;
}

static bool is_in_known_loop(void) {
  address_t address = ARCH_PC(read_registers());
  for (int i = 0; i < known_loop_count; i += 1)
    if (labs((long)(address - known_loops[i])) < LOOP_BYTES) return true;
  return false;
}

static int remember_loop(void) {
  if (known_loop_count < MAX_KNOWN_LOOPS && !is_in_known_loop()) {
    known_loops[known_loop_count++] = ARCH_PC(read_registers());
    set_ticks(FAST_TICK_MICROS);
  }
  return STOP_LOOP;
}

static uint64_t add_to_hash(uint64_t hash, const struct state *state) {
  uint64_t words[sizeof *state / sizeof hash];
  memcpy(words, state, sizeof words);
  for (size_t i = 0; i < COUNT_OF(words); i += 1) hash = mix_bits(hash + words[i]);
  return hash;
}

/* Single-steps until the thread reaches `goal`. Returns SIGTRAP on success, and a stop reason otherwise. */
static int step_to(struct state goal, int max_steps, struct round *round) {
  *round = (struct round){.least = goal};
  for (int step = 0; step < max_steps; step += 1) {
    int stop = resume(PTRACE_SINGLESTEP, 0);
    if (stop != SIGTRAP) return stop;
    struct state state = read_state();
    if (memcmp(&state, &goal, sizeof state) == 0) return SIGTRAP;
    if (memcmp(&state, &round->least, sizeof state) < 0) round->least = state;
    round->hash = add_to_hash(round->hash, &state);
  }
  return STOP_INTERRUPT;
}

int look_for_loop(void) {
  /* The interrupt may arrive after the thread has already moved on. */
  if (stuck_millis < FIRST_SUSPICION_MILLIS && !is_in_known_loop()) return STOP_INTERRUPT;
  int max_steps = MIN(STEPS_PER_MILLI * stuck_millis, MAX_LOOP_STEPS);
  struct round first, round;
  /* Step once first, because the state after an interrupt may differ from the state after a step. */
  int stop = resume(PTRACE_SINGLESTEP, 0);
  if (stop == SIGTRAP) stop = step_to(read_state(), max_steps, &first);
  for (int count = 1; count < EQUAL_ROUNDS && stop == SIGTRAP; count += 1) {
    stop = step_to(read_state(), max_steps, &round);
    if (stop == SIGTRAP && round.hash != first.hash) return STOP_INTERRUPT;
  }
  if (stop == SIGTRAP) stop = step_to(first.least, max_steps, &round);
  return stop == SIGTRAP ? remember_loop() : stop;
}
