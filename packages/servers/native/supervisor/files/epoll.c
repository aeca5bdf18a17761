#include "files/epoll.h"

#include <sys/epoll.h>

#include "core/tracee.h"
#include "disk/disk.h"
#include "tasks/signals.h"
#include "time/clock.h"

enum { MAX_EVENTS = 1024 };

struct item {
  int fd;
  struct file *file;
  struct epoll_event wanted;
  /* Whether the item was reported since its last epoll_ctl, and its file's edge count at that time. */
  bool is_reported;
  uint64_t reported_edges;
};

struct set {
  struct file file;
  struct set *next;
  struct item *items;
  int count;
  /* Where the next wait starts scanning, so that a small event array doesn't starve any item. */
  int first;
};

static struct set *sets;

static uint64_t edges_of(const struct item *item) {
  uint32_t wanted = item->wanted.events;
  if (!(wanted & EPOLLOUT)) return item->file->input_edges;
  return item->file->output_edges + (wanted & EPOLLIN ? item->file->input_edges : 0);
}

static int events_of_item(const struct item *item, struct thread *thread) {
  uint32_t wanted = item->wanted.events;
  if (item->is_reported && wanted & EPOLLONESHOT) return 0;
  if (item->is_reported && wanted & EPOLLET && item->reported_edges == edges_of(item)) return 0;
  return events_of(item->file, thread, wanted);
}

static int events_of_set(struct file *file, struct thread *thread) {
  struct set *set = (struct set *)file;
  for (int i = 0; i < set->count; i += 1)
    if (events_of_item(&set->items[i], thread) != 0) return POLLIN;
  return 0;
}

static void close_set(struct file *file) {
  struct set *set = (struct set *)file;
  REMOVE(sets, set);
  free(set->items);
}

static const struct file_type EPOLL_SET = {.events = events_of_set, .close = close_set};

long on_epoll_create1(int flags) {
  struct set *set = create_file(&EPOLL_SET, sizeof *set, O_RDWR);
  APPEND(sets, set);
  return add_descriptor(&set->file, flags);
}

static void remove_item(struct set *set, struct item *item) {
  set->count -= 1;
  memmove(item, item + 1, (set->items + set->count - item) * sizeof *item);
}

void remove_from_epoll_sets(const struct file *file) {
  FOR_EACH(set, sets)
    for (int i = set->count - 1; i >= 0; i -= 1)
      if (set->items[i].file == file) remove_item(set, &set->items[i]);
}

static struct item *find_item(struct set *set, int fd) {
  for (int i = 0; i < set->count; i += 1)
    if (set->items[i].fd == fd && set->items[i].file == file_of(fd)) return &set->items[i];
  return NULL;
}

static bool leads_to(const struct file *file, const struct set *target) {
  if (file->type != &EPOLL_SET) return false;
  const struct set *set = (const struct set *)file;
  for (int i = 0; i < set->count; i += 1)
    if (leads_to(set->items[i].file, target)) return true;
  return set == target;
}

static long add_item(struct set *set, struct item item) {
  if (leads_to(item.file, set)) return -ELOOP;
  set->items = reallocate(set->items, (set->count + 1) * sizeof item);
  set->items[set->count++] = item;
  return 0;
}

long on_epoll_ctl(int set_fd, int operation, int fd, address_t event) {
  struct set *set = file_of_type(set_fd, &EPOLL_SET);
  struct item item = {fd, file_of(fd)};
  if (set == NULL || fd == set_fd) return wrong_file(set_fd, EINVAL);
  if (item.file == NULL || item.file->type == &DISK_FILE) return wrong_file(fd, EPERM);
  if (operation != EPOLL_CTL_DEL) TRY(READ(event, item.wanted));
  struct item *existing = find_item(set, fd);
  if (operation == EPOLL_CTL_ADD) return existing != NULL ? -EEXIST : add_item(set, item);
  if (existing == NULL) return -ENOENT;
  if (operation == EPOLL_CTL_DEL) remove_item(set, existing);
  else *existing = item;
  return 0;
}

static int collect_events(struct set *set, struct epoll_event *events, int capacity) {
  int count = 0, visited = 0;
  for (; visited < set->count && count < capacity; visited += 1) {
    struct item *item = &set->items[(set->first + visited) % set->count];
    events[count].events = events_of_item(item, current);
    if (events[count].events == 0) continue;
    events[count++].data = item->wanted.data;
    item->is_reported = true;
    item->reported_edges = edges_of(item);
  }
  set->first = visited < set->count ? (set->first + visited) % set->count : 0;
  /* Make the next event count as a new edge for any set that contains this one. */
  set->file.input_edges += 1;
  return count;
}

static long await_events(int fd, address_t events, int capacity, address_t mask) {
  static struct epoll_event ready[MAX_EVENTS];
  struct set *set = file_of_type(fd, &EPOLL_SET);
  if (set == NULL || capacity <= 0) return wrong_file(fd, EINVAL);
  TRY(read_call_mask(mask));
  int count = collect_events(set, ready, MIN(capacity, MAX_EVENTS));
  if (count == 0 && !has_timed_out()) return park_on_file(&set->file, POLLIN, FAILS_WITH_EINTR);
  TRY(write_memory(events, ready, count * sizeof *ready));
  return count;
}

long on_epoll_pwait(int fd, address_t events, int capacity, int millis, address_t mask) {
  set_timeout_millis(millis);
  return await_events(fd, events, capacity, mask);
}

long on_epoll_pwait2(int fd, address_t events, int capacity, address_t timeout, address_t mask) {
  TRY(read_deadline(timeout, RELATIVE));
  return await_events(fd, events, capacity, mask);
}
