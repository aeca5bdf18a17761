#include "files/polls.h"

#include "core/tracee.h"
#include "files/descriptors.h"
#include "tasks/signals.h"
#include "time/clock.h"

enum { SET_COUNT = 3 };

/* The poll events that correspond to each of select's three sets. */
static const short EVENTS_OF_SETS[SET_COUNT] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};

/* Fills in each polled descriptor's `revents`, and returns how many are ready. */
static int count_ready(struct thread *thread) {
  int count = 0;
  for (size_t i = 0; i < thread->call.polled_count; i += 1) {
    struct pollfd *entry = &thread->call.polled[i];
    struct file *file = file_in(thread->process, entry->fd);
    if (file == NULL) entry->revents = entry->fd < 0 ? 0 : POLLNVAL;
    else entry->revents = events_of(file, thread, entry->events) & (entry->events | thread->call.events);
    count += entry->revents != 0;
  }
  return count;
}

static bool is_any_ready(struct thread *thread) { return count_ready(thread) > 0; }

/* Returns the number of ready entries. Like the kernel, it writes the remaining time back to `timeout`. */
static long await_polled(address_t timeout, address_t mask) {
  TRY(read_deadline(timeout, RELATIVE));
  TRY(read_call_mask(mask));
  struct timespec left = timespec_of(nanos_until(current->call.deadline_nanos));
  if (current->call.is_retry && timeout != 0) WRITE(timeout, left);
  int count = count_ready(current);
  return count > 0 || has_timed_out() ? count : park(is_any_ready, FAILS_WITH_EINTR);
}

long on_ppoll(address_t fds, unsigned count, address_t timeout, address_t mask) {
  struct call *call = &current->call;
  size_t length = count * sizeof(struct pollfd);
  if (count > MAX_DESCRIPTORS) return -EINVAL;
  if (!call->is_retry) {
    call->polled = allocate(length);
    call->polled_count = count;
    call->events = POLLERR | POLLHUP;
    TRY(read_memory(fds, call->polled, length));
  }
  long result = await_polled(timeout, mask);
  if (result >= 0 || call->is_retry) TRY(write_memory(fds, call->polled, length));
  return result;
}

static size_t bytes_of_set(int count) { return roundup(count, LONG_BIT) / CHAR_BIT; }

static long read_set(address_t set, int count, short events) {
  struct call *call = &current->call;
  unsigned char bits[MAX_DESCRIPTORS / CHAR_BIT];
  TRY(read_memory(set, bits, bytes_of_set(count)));
  call->polled = reallocate(call->polled, (call->polled_count + count) * sizeof(struct pollfd));
  for (int fd = 0; fd < count; fd += 1) {
    if (!isset(bits, fd)) continue;
    if (file_of(fd) == NULL) return -EBADF;
    call->polled[call->polled_count++] = (struct pollfd){fd, events};
  }
  return 0;
}

static long write_set(address_t set, int count, short events) {
  unsigned char bits[MAX_DESCRIPTORS / CHAR_BIT] = {0};
  for (size_t i = 0; i < current->call.polled_count; i += 1) {
    struct pollfd entry = current->call.polled[i];
    if (entry.events == events && entry.revents != 0) setbit(bits, entry.fd);
  }
  return write_memory(set, bits, bytes_of_set(count));
}

long on_pselect6(int count, address_t readable, address_t writable, address_t urgent, address_t timeout,
                 address_t mask_pointer) {
  address_t sets[SET_COUNT] = {readable, writable, urgent};
  address_t mask = 0;
  if (count < 0) return -EINVAL;
  /* The kernel ignores bits beyond its descriptor table, so programs may pass a count that is larger than the set. */
  count = MIN(count, MIN(roundup(current->process->descriptor_count, LONG_BIT), MAX_DESCRIPTORS));
  if (mask_pointer != 0) TRY(READ(mask_pointer, mask));
  for (int i = 0; i < SET_COUNT && !current->call.is_retry; i += 1)
    if (sets[i] != 0) TRY(read_set(sets[i], count, EVENTS_OF_SETS[i]));
  long result = await_polled(timeout, mask);
  for (int i = 0; i < SET_COUNT && result >= 0; i += 1)
    if (sets[i] != 0) TRY(write_set(sets[i], count, EVENTS_OF_SETS[i]));
  return result;
}
