#include "files/counters.h"

#include <sys/eventfd.h>
#include <sys/timerfd.h>

#include "core/call-table.h"
#include "core/shared-memory.h"
#include "files/descriptors.h"
#include "time/timers.h"

struct counter {
  struct file file;
  uint64_t value;
  bool is_semaphore;
  struct timer timer;
};

static void increase(void *owner, uint64_t amount) {
  struct counter *counter = owner;
  counter->value += amount;
  counter->file.input_edges += 1;
}

static long read_counter(struct file *file, void *bytes, size_t length, int flags) {
  struct counter *counter = (struct counter *)file;
  uint64_t amount = counter->is_semaphore ? 1 : counter->value;
  if (length < sizeof amount) return -EINVAL;
  if (counter->value == 0) return -EAGAIN;
  counter->value -= amount;
  file->output_edges += 1;
  memcpy(bytes, &amount, sizeof amount);
  return sizeof amount;
}

static long write_counter(struct file *file, const void *bytes, size_t length) {
  uint64_t amount;
  if (length != sizeof amount) return -EINVAL;
  memcpy(&amount, bytes, sizeof amount);
  increase(file, amount);
  return sizeof amount;
}

static int events_of_counter(struct file *file, struct thread *thread) {
  return (((struct counter *)file)->value > 0 ? POLLIN : 0) | (file->type->write != NULL ? POLLOUT : 0);
}

static void close_timer(struct file *file) { cancel_timer(&((struct counter *)file)->timer); }

static const struct file_type EVENT_FILE = {.read = read_counter, .write = write_counter, .events = events_of_counter};
static const struct file_type TIMER_FILE = {.read = read_counter, .events = events_of_counter, .close = close_timer};

long on_eventfd2(unsigned value, int flags) {
  struct counter *counter = create_file(&EVENT_FILE, sizeof *counter, O_RDWR | (flags & O_NONBLOCK));
  counter->value = value;
  counter->is_semaphore = flags & EFD_SEMAPHORE;
  return add_descriptor(&counter->file, flags);
}

long on_timerfd_create(int clock, int flags) {
  struct counter *counter = create_file(&TIMER_FILE, sizeof *counter, O_RDWR | (flags & O_NONBLOCK));
  counter->timer = (struct timer){.clock = clock, .fire = increase, .owner = counter};
  return add_descriptor(&counter->file, flags);
}

long on_timerfd_gettime(int fd, address_t setting) {
  struct counter *counter = file_of_type(fd, &TIMER_FILE);
  return counter == NULL ? wrong_file(fd, EINVAL) : get_timer(&counter->timer, setting);
}

long on_timerfd_settime(int fd, int flags, address_t setting, address_t old_setting) {
  struct counter *counter = file_of_type(fd, &TIMER_FILE);
  if (counter == NULL) return wrong_file(fd, EINVAL);
  bool follows_wall_clock = flags & TFD_TIMER_ABSTIME && is_wall_clock(counter->timer.clock);
  if (follows_wall_clock && flags & TFD_TIMER_CANCEL_ON_SET)
    return refuse(EINVAL, "timerfd_settime with TFD_TIMER_CANCEL_ON_SET");
  counter->value = 0;
  return set_timer(&counter->timer, flags, setting, old_setting);
}
