#include "disk/bit-rot.h"

#include "core/random.h"
#include "disk/journal.h"
#include "disk/mapped-files.h"

/* The flips that can still be repaired. A descriptor follows the file through renames. */
static struct flip {
  struct flip *next;
  int fd;
  ino_t inode;
  off_t offset;
  char original, flipped;
  char label[];
} *flips;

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

/* Replaces one byte behind the journal's back. Fails if the file is a program that is running. */
static bool replace_byte(const struct flip *flip, char byte) {
  int fd = open_despite_mode(own_descriptor_path(flip->fd), O_WRONLY);
  if (fd < 0) return false;
  collect_stores(flip->inode, flip->offset, flip->offset + 1);
  require(pwrite(fd, &byte, 1, flip->offset) == 1, "flip a bit");
  copy_written(flip->inode, flip->offset, flip->offset + 1);
  close(fd);
  return true;
}

static void forget(struct flip *flip) {
  REMOVE(flips, flip);
  close(flip->fd);
  free(flip);
}

void flip_bit(const char *label, const char *prefix, uint32_t seed) {
  choice = (__typeof__(choice)){.prefix = prefix, .seed = seed};
  visit_data_files(consider);
  if (choice.score == 0) return;
  struct flip *flip = allocate(sizeof *flip + strlen(label) + 1);
  *flip = (struct flip){.fd = open_despite_mode(choice.real, O_RDONLY), .inode = choice.inode};
  strcpy(flip->label, label);
  APPEND(flips, flip);
  flip->offset = mix_bits(choice.score) % (find_last_data(choice.real) + 1);
  require(pread(flip->fd, &flip->original, 1, flip->offset) == 1, "flip a bit");
  flip->flipped = flip->original ^ 1 << choice.score % 8;
  const char *name = data_name(choice.real);
  if (replace_byte(flip, flip->flipped)) reply_with(RECORD_FLIPPED, flip->offset, name, strlen(name));
}

void repair_flip(const char *label) {
  FOR_EACH(flip, flips) {
    if (strcmp(flip->label, label) != 0) continue;
    char byte;
    if (pread(flip->fd, &byte, 1, flip->offset) == 1 && byte == flip->flipped) replace_byte(flip, flip->original);
    return forget(flip);
  }
}

void forget_flips(void) {
  while (flips != NULL) forget(flips);
}
