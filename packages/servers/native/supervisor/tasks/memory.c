#include "tasks/memory.h"

#include <sys/mman.h>
#include <sys/shm.h>

#include "core/call-table.h"
#include "core/tracee.h"
#include "files/disk.h"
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
  require(mappings != NULL, "read the mappings of the server");
  return mappings;
}

bool read_mapping(FILE *mappings, struct mapping *mapping) {
  char line[PATH_MAX];
  if (fgets(line, sizeof line, mappings) == NULL) return false;
  mapping->name[0] = 0;
  sscanf(line, "%lx-%lx %4s %lx %*s %*s %[^\n]", &mapping->start, &mapping->end, mapping->permissions, &mapping->offset,
         mapping->name);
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

/* The kernel's own stack and vDSO are unused, and have random addresses. */
void print_mappings(FILE *output) {
  FILE *mappings = open_mappings();
  for (struct mapping each; read_mapping(mappings, &each) && each.start < ARCH_LAST_ADDRESS;) {
    const char *name = each.end == STACK_END ? "[stack]" : each.name[0] == '[' ? "" : each.name;
    fprintf(output, "%08lx-%08lx %s %08lx 00:00 0 %s\n", each.start, each.end, each.permissions, each.offset, name);
  }
  fclose(mappings);
}

/* ---- The memory of core/shared-memory.h ---- */

static char shared_path[64];

void create_shared_memory(void) {
  int fd = memfd_create("supervisor", MFD_CLOEXEC);
  require(fd >= 0 && ftruncate(fd, sizeof *shared) == 0, "create shared memory");
  require(mmap(shared, sizeof *shared, READ_WRITE, MAP_SHARED, fd, 0) == shared, "map shared memory");
  memcpy(shared->vdso, vdso_start, vdso_end - vdso_start);
  memcpy(shared->call_instruction, ARCH_CALL_INSTRUCTION, CALL_INSTRUCTION_BYTES);
  snprintf(shared_path, sizeof shared_path, "/proc/%d/fd/%d", getpid(), fd);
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

/* Without a usable hint, a mapping follows the previous one. Addresses are not used again. */
long on_mmap(address_t hint, size_t length, int protection, int flags, int fd, off_t offset) {
  if (flags & MAP_HUGETLB) return -ENOMEM;
  if (flags & MAP_SHARED) note_shared_mapping(fd);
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

/* ---- System V. A real segment would outlast a crash, so this is anonymous memory, which only forks share ---- */

static struct segment {
  size_t length;
  address_t address;
} segments[MAX_SEGMENTS];
static unsigned segment_count;

void reset_segments(void) { segment_count = 0; }

long on_shmget(int key, size_t length, int flags) {
  if (key != IPC_PRIVATE && !(flags & IPC_CREAT)) return -ENOENT;
  if (segment_count == MAX_SEGMENTS) return -ENOSPC;
  segments[segment_count] = (struct segment){length};
  return segment_count++;
}

long on_shmat(unsigned id, address_t hint) {
  if (id >= segment_count) return -EINVAL;
  if (segments[id].address != 0) return refuse(ENOSYS, "shmat of an attached segment");
  long address = on_mmap(hint, segments[id].length, READ_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (address > 0) segments[id].address = address;
  return address;
}

long on_shmdt(address_t address) {
  for (unsigned id = 0; id < segment_count; id += 1)
    if (segments[id].address == address) return INJECT(SYS_munmap, address, segments[id].length);
  return -EINVAL;
}

long on_shmctl(int id, int command) { return command == IPC_RMID ? 0 : -EINVAL; }
