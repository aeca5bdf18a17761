#include "disk/bit-rot.h"

#include <ftw.h>

#include "core/random.h"
#include "disk/journal.h"
#include "disk/mapped-files.h"

enum { MAX_OPEN_FOLDERS = 16 };

/* The file with the highest score wins. A score only depends on the seed and the name, and not on the listing order. */
static struct {
  const char *prefix;
  uint64_t seed, score;
  char real[PATH_MAX];
  ino_t inode;
} choice;

/* Returns the offset of the last byte that isn't zero, or -1. Stores preallocate much more than they have written. */
static off_t find_last_data(const char *real) {
  int fd = open_despite_mode(real, O_RDONLY);
  require(fd >= 0, "read one of the server's files");
  off_t last = -1;
  for (off_t end = find_end_of_data(fd, 0); end > 0 && last < 0; end -= PAGE_BYTES) {
    struct extent page = read_extent(fd, MAX(0, end - PAGE_BYTES), end);
    for (size_t i = 0; i < page.length; i += 1)
      if (page.bytes[i] != 0) last = page.offset + i;
    free(page.bytes);
  }
  close(fd);
  return last;
}

static int consider(const char *real, const struct stat *status, int type, struct FTW *place) {
  const char *name = data_name(real);
  if (!S_ISREG(status->st_mode) || strncmp(name, choice.prefix, strlen(choice.prefix)) != 0) return 0;
  uint64_t score = choice.seed;
  for (; *name != '\0'; name += 1) score = mix_bits(score + (uint8_t)*name);
  if (score <= choice.score || find_last_data(real) < 0) return 0;
  choice.score = score;
  choice.inode = status->st_ino;
  strcpy(choice.real, real);
  return 0;
}

void flip_bit(const char *prefix, uint32_t seed) {
  char data[PATH_MAX + 8];
  snprintf(data, sizeof data, "%s/data", real_directory);
  choice = (__typeof__(choice)){.prefix = prefix, .seed = seed};
  nftw(data, consider, MAX_OPEN_FOLDERS, FTW_PHYS);
  if (choice.score == 0) return;
  off_t offset = mix_bits(choice.score) % (find_last_data(choice.real) + 1);
  int fd = open_despite_mode(choice.real, O_RDWR);
  /* Linux refuses to open a program that is running. */
  if (fd < 0) return;
  char byte;
  collect_stores(choice.inode, offset, offset + 1);
  require(pread(fd, &byte, 1, offset) == 1, "flip a bit");
  byte ^= 1 << choice.score % 8;
  require(pwrite(fd, &byte, 1, offset) == 1, "flip a bit");
  copy_written(choice.inode, offset, offset + 1);
  close(fd);
  reply(RECORD_FLIPPED, 0);
}
