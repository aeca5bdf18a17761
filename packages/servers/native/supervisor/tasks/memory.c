#include "tasks/memory.h"

#include <sys/mman.h>
#include <sys/shm.h>

#include "core/call-table.h"
#include "core/tracee.h"
#include "disk/disk.h"
#include "files/paths.h"
#include "time/clock.h"

enum { HUGE_PAGE_BYTES = 2 << 20, MAX_SEGMENTS = 256 };
enum { READ_WRITE = PROT_READ | PROT_WRITE, PRIVATE_MEMORY = MAP_PRIVATE | MAP_ANONYMOUS };

__asm__(".pushsection .rodata\n"
        "vdso_start: .incbin \"vdso.so\"\n"
        "vdso_end:\n"
        ".popsection");
extern const char vdso_start[] __attribute__((visibility("hidden")));
extern const char vdso_end[] __attribute__((visibility("hidden")));

/* ---- The list of mappings ---- */

FILE *open_mappings(void) {
  FILE *mappings = fopen(real_process_path("maps"), "re");
  require(mappings != NULL, "read the server's mappings");
  return mappings;
}

bool read_mapping(FILE *mappings, struct mapping *mapping) {
  char line[PATH_MAX];
  if (fgets(line, sizeof line, mappings) == NULL) return false;
  mapping->name[0] = 0;
  sscanf(line, "%lx-%lx %4s %lx %*s %lu %[^\n]", &mapping->start, &mapping->end, mapping->permissions, &mapping->offset,
         &mapping->inode, mapping->name);
  make_virtual(mapping->name);
  return true;
}

struct mapping find_mapping(address_t address) {
  FILE *mappings = open_mappings();
  struct mapping mapping = {0};
  while (read_mapping(mappings, &mapping) && mapping.end <= address) {}
  fclose(mappings);
  return mapping;
}

/* Omits the kernel's own stack and vDSO, which are unused and have random addresses. */
void print_mappings(FILE *output) {
  FILE *mappings = open_mappings();
  for (struct mapping each; read_mapping(mappings, &each) && each.start < ARCH_LAST_ADDRESS;) {
    const char *name = each.end == STACK_END ? "[stack]" : each.name[0] == '[' ? "" : each.name;
    fprintf(output, "%08lx-%08lx %s %08lx 00:00 0 %s\n", each.start, each.end, each.permissions, each.offset, name);
  }
  fclose(mappings);
}

/* ---- In-memory files owned by the supervisor ---- */

/* The real path that the server uses to open an in-memory file. */
struct memory_path {
  char text[64];
};

static int create_memory_file(const char *name, size_t length) {
  int fd = memfd_create(name, MFD_CLOEXEC);
  require(fd >= 0 && ftruncate(fd, length) == 0, "create shared memory");
  return fd;
}

static struct memory_path path_of_memory_file(int fd) {
  struct memory_path path = {""};
  snprintf(path.text, sizeof path.text, "/proc/%d/fd/%d", getpid(), fd);
  return path;
}

/* ---- Shared memory (see core/shared-memory.h) ---- */

static struct memory_path shared_path;

void create_shared_memory(void) {
  int fd = create_memory_file("supervisor", sizeof *shared);
  require(mmap(shared, sizeof *shared, READ_WRITE, MAP_SHARED, fd, 0) == shared, "map shared memory");
  memcpy(shared->vdso, vdso_start, vdso_end - vdso_start);
  memcpy(shared->call_instruction, ARCH_CALL_INSTRUCTION, CALL_INSTRUCTION_BYTES);
  shared_path = path_of_memory_file(fd);
}

void map_shared_memory(void) {
  address_t path = ARCH_SP(current->registers) - sizeof shared_path;
  WRITE(path, shared_path);
  long fd = INJECT(SYS_openat, AT_FDCWD, path, O_RDWR);
  long address = INJECT(SYS_mmap, SHARED_ADDRESS, sizeof *shared, READ_WRITE | PROT_EXEC, MAP_SHARED | MAP_FIXED, fd);
  errno = fd < 0 ? -fd : -address;
  require(address == SHARED_ADDRESS, "share memory with the server");
  INJECT(SYS_close, fd);
}

/* ---- Placing memory ---- */

static address_t round_to_pages(address_t length) { return roundup(length, getpagesize()); }

long on_brk(address_t end) {
  address_t *heap_end = &current->process->inherited.heap_end;
  if (end < HEAP_ADDRESS || end > MAPPINGS_ADDRESS) return *heap_end;
  address_t from = round_to_pages(*heap_end), to = round_to_pages(end);
  long result = 0;
  if (to > from) result = INJECT(SYS_mmap, from, to - from, READ_WRITE, PRIVATE_MEMORY | MAP_FIXED_NOREPLACE, -1);
  if (to < from) result = INJECT(SYS_munmap, to, from - to);
  if (result >= 0) *heap_end = end;
  return *heap_end;
}

static bool is_placeable(address_t address, size_t length) {
  return address >= LARGEST_PAGE_BYTES && address < ARCH_LAST_ADDRESS && length <= ARCH_LAST_ADDRESS - address;
}

/* Without a usable hint, a mapping follows the previous one. Addresses are never reused. */
long on_mmap(address_t hint, size_t length, int protection, int flags, int fd, off_t offset) {
  if (flags & MAP_HUGETLB) return -ENOMEM;
  if (flags & MAP_SHARED && !(flags & MAP_ANONYMOUS)) note_shared_mapping(fd);
  if (flags & (MAP_FIXED | MAP_FIXED_NOREPLACE)) return PASS;
  flags |= MAP_FIXED_NOREPLACE;
  long result = -EEXIST;
  if (is_placeable(hint, length))
    result = INJECT(SYS_mmap, round_to_pages(hint), length, protection, flags, fd, offset);
  address_t *next = &current->process->inherited.next_mapping;
  for (size_t gap = 0; result == -EEXIST; gap = 2 * gap + HUGE_PAGE_BYTES) {
    address_t address = gap + (length >= HUGE_PAGE_BYTES ? roundup(*next, HUGE_PAGE_BYTES) : *next);
    if (!is_placeable(address, length)) return -ENOMEM;
    result = INJECT(SYS_mmap, address, length, protection, flags, fd, offset);
    if (result >= 0) *next = address + round_to_pages(length);
  }
  return result;
}

long on_mremap(address_t address, size_t length, size_t new_length, int flags) {
  if (flags & ~(MREMAP_MAYMOVE | MREMAP_FIXED)) return -EINVAL;
  if (flags != MREMAP_MAYMOVE || new_length <= length) return PASS;
  long target = on_mmap(0, new_length, PROT_NONE, PRIVATE_MEMORY, -1, 0);
  TRY(target);
  return INJECT(SYS_mremap, address, length, new_length, flags | MREMAP_FIXED, target);
}

/* ---- System V shared memory. Real segments would survive a crash, so we use in-memory files instead ---- */

#define SEGMENT_NAME "segment"

static struct segment {
  /* Set to IPC_PRIVATE once the segment is removed. */
  int key;
  bool is_removed;
  size_t length;
  int fd;
} segments[MAX_SEGMENTS];
static unsigned segment_count;

void reset_segments(void) {
  while (segment_count > 0) close(segments[--segment_count].fd);
}

long on_shmget(int key, size_t length, int flags) {
  for (unsigned id = 0; id < segment_count && key != IPC_PRIVATE; id += 1) {
    if (segments[id].key != key) continue;
    if (flags & IPC_CREAT && flags & IPC_EXCL) return -EEXIST;
    return length > segments[id].length ? -EINVAL : (long)id;
  }
  if (key != IPC_PRIVATE && !(flags & IPC_CREAT)) return -ENOENT;
  if (length == 0 || length > ARCH_LAST_ADDRESS) return -EINVAL;
  if (segment_count == MAX_SEGMENTS) return refuse(ENOSPC, "shmget of more than %d segments", MAX_SEGMENTS);
  segments[segment_count] = (struct segment){key, false, length, create_memory_file(SEGMENT_NAME, length)};
  return segment_count++;
}

long on_shmat(unsigned id, address_t hint, int flags) {
  if (id >= segment_count) return -EINVAL;
  if (flags & ~SHM_RDONLY) return refuse(EINVAL, "shmat with the flags %#x", flags);
  struct memory_path path = path_of_memory_file(segments[id].fd);
  long fd = INJECT(SYS_openat, AT_FDCWD, lend(&path, sizeof path), O_RDWR);
  TRY(fd);
  size_t length = segments[id].length;
  int protection = flags & SHM_RDONLY ? PROT_READ : READ_WRITE;
  long address = hint == 0 ? on_mmap(0, length, protection, MAP_SHARED, fd, 0)
                           : INJECT(SYS_mmap, hint, length, protection, MAP_SHARED | MAP_FIXED_NOREPLACE, fd);
  INJECT(SYS_close, fd);
  return address == -EEXIST ? -EINVAL : address;
}

long on_shmdt(address_t address) {
  struct mapping mapping = find_mapping(address);
  if (mapping.start != address || strstr(mapping.name, "memfd:" SEGMENT_NAME) == NULL) return -EINVAL;
  return INJECT(SYS_munmap, address, mapping.end - address);
}

long on_shmctl(unsigned id, int command) {
  if (id >= segment_count || segments[id].is_removed) return -EINVAL;
  if (command != IPC_RMID) return refuse(EINVAL, "shmctl with the command %d", command);
  segments[id].key = IPC_PRIVATE;
  segments[id].is_removed = true;
  return 0;
}
