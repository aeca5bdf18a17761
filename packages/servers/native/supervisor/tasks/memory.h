/* Chooses the address of every mapping, because containers don't allow turning off address randomization. */
#pragma once

#include "core/shared-memory.h"
#include "core/supervisor.h"

#define GIGABYTE (1UL << 30)
#define STACK_BYTES (8UL << 20)

#define PROGRAM_ADDRESS (SHARED_ADDRESS + 1 * GIGABYTE)
#define LINKER_ADDRESS (SHARED_ADDRESS + 6 * GIGABYTE)
#define STACK_END (SHARED_ADDRESS + 7 * GIGABYTE)
#define HEAP_ADDRESS (SHARED_ADDRESS + 8 * GIGABYTE)
#define MAPPINGS_ADDRESS (SHARED_ADDRESS + 16 * GIGABYTE)

/* A line of /proc/PID/maps. */
struct mapping {
  address_t start, end, offset;
  ino_t inode;
  char permissions[5];
  /* The file's path as the server sees it. */
  char name[PATH_MAX];
};

/* These read the current thread's mappings. */
FILE *open_mappings(void);
bool read_mapping(FILE *mappings, struct mapping *mapping);
struct mapping find_mapping(address_t address);

/* Writes the server's /proc/self/maps. */
void print_mappings(FILE *output);

void create_shared_memory(void);

/* Maps the shared memory into the current process after an exec. */
void map_shared_memory(void);

void reset_segments(void);

long on_brk(address_t end);
long on_mmap(address_t hint, size_t length, int protection, int flags, int fd, off_t offset);
long on_mremap(address_t address, size_t length, size_t new_length, int flags);
long on_shmget(int key, size_t length, int flags);
long on_shmat(unsigned id, address_t hint, int flags);
long on_shmdt(address_t address);
long on_shmctl(unsigned id, int command);
