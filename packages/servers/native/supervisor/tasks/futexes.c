#include "tasks/futexes.h"

#include <linux/futex.h>

#include "core/call-table.h"
#include "core/tracee.h"
#include "time/clock.h"

static bool waits_for(const struct thread *thread, struct futex_wait futex) {
  const struct futex_wait *wait = &thread->call.futex;
  return wait->address == futex.address && wait->is_private == futex.is_private && wait->bits & futex.bits;
}

static struct thread *oldest_own_waiter(struct futex_wait futex) {
  struct thread *oldest = NULL;
  FOR_LIVE_THREADS(thread) {
    if (thread->process != current->process || !waits_for(thread, futex)) continue;
    if (oldest == NULL || thread->call.futex.ticket < oldest->call.futex.ticket) oldest = thread;
  }
  return oldest;
}

/* Moves the current process's waiters to another futex, or wakes them if `target` is 0. Returns the count. */
static int move_waiters(struct futex_wait futex, int limit, address_t target) {
  int count = 0;
  if (target == futex.address) return 0;
  for (struct thread *thread; count < limit && (thread = oldest_own_waiter(futex)) != NULL; count += 1)
    thread->call.futex.address = target;
  return count;
}

/* The address may refer to different memory in other processes, so we wake all their waiters, as futex(2) allows. */
static int wake(struct futex_wait futex, int limit) {
  int count = move_waiters(futex, limit, 0);
  if (futex.is_private) return count;
  FOR_LIVE_THREADS(thread) {
    if (thread->process == current->process || !waits_for(thread, futex)) continue;
    thread->call.futex.address = 0;
    count += 1;
  }
  return MIN(count, limit);
}

void wake_joiners(void) {
  move_waiters((struct futex_wait){current->cleared_at_exit, FUTEX_BITSET_MATCH_ANY}, INT_MAX, 0);
}

static void abandon_mutex(address_t address) {
  uint32_t value;
  if (READ(address, value) < 0 || (value & FUTEX_TID_MASK) != (uint32_t)current->id) return;
  WRITE(address, (uint32_t){(value & FUTEX_WAITERS) | FUTEX_OWNER_DIED});
  wake((struct futex_wait){address, FUTEX_BITSET_MATCH_ANY}, 1);
}

/* Walks the set_robust_list(2) list. The lowest bit of each link is a flag. */
static void abandon_listed_mutexes(void) {
  address_t start, link;
  struct robust_list_head head;
  if (syscall(SYS_get_robust_list, current->tid, &start, &(size_t){0}) < 0 || READ(start, head) < 0) return;
  link = (address_t)head.list.next;
  for (int count = 0; count < ROBUST_LIST_LIMIT && (link &= ~1UL) != start; count += 1) {
    abandon_mutex(link + head.futex_offset);
    if (READ(link, link) < 0) return;
  }
}

void abandon_mutexes(struct thread *owner) {
  struct thread *running = current;
  current = owner;
  abandon_listed_mutexes();
  current = running;
}

void abandon_all_mutexes(const struct process *process) {
  FOR_LIVE_THREADS(thread)
    if (thread->process == process) abandon_mutexes(thread);
}

static long compare(address_t address, int expected) {
  int value;
  TRY(READ(address, value));
  return value == expected ? 0 : -EAGAIN;
}

static bool is_woken(struct thread *thread) { return thread->call.futex.address == 0; }

static long await_wake(struct futex_wait futex, int expected, address_t timeout, int clock) {
  static uint64_t next_ticket;
  if (!current->call.is_retry) {
    TRY(read_deadline(timeout, clock));
    TRY(compare(futex.address, expected));
    futex.ticket = next_ticket++;
    current->call.futex = futex;
  }
  if (is_woken(current)) return 0;
  return has_timed_out() ? -ETIMEDOUT : park(is_woken, FOLLOWS_SA_RESTART);
}

static long requeue(struct futex_wait futex, int wakes, int moves, address_t target) {
  int woken = wake(futex, wakes);
  return woken + move_waiters(futex, moves, target);
}

long on_futex(address_t address, int operation, int value, address_t timeout, address_t target, int third_value) {
  int command = operation & FUTEX_CMD_MASK;
  struct futex_wait futex = {address, FUTEX_BITSET_MATCH_ANY, operation & FUTEX_PRIVATE_FLAG};
  if (command == FUTEX_WAIT_BITSET || command == FUTEX_WAKE_BITSET) futex.bits = third_value;
  int clock = operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  if (command == FUTEX_CMP_REQUEUE) TRY(compare(address, third_value));
  switch (command) {
    case FUTEX_WAIT: return await_wake(futex, value, timeout, RELATIVE);
    case FUTEX_WAIT_BITSET: return await_wake(futex, value, timeout, clock);
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET: return wake(futex, MAX(value, 1));
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE: return requeue(futex, value, timeout, target);
    default: return refuse(ENOSYS, "futex with the operation %d", command);
  }
}
