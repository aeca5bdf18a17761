#include "disk/power-loss.h"

#include "core/random.h"
#include "disk/journal.h"

/* Sector writes are atomic. Databases rely on this when they rewrite a log page. */
enum { SECTOR_BYTES = 512 };

/* ---- Listing ---- */

static void reply_with_change(const char *type, const char *first, const char *second, off_t length) {
  char text[3 * PATH_MAX];
  int count = snprintf(text, sizeof text, "%s%c%s%c%s", type, '\0', data_name(first), '\0', data_name(second));
  reply_with(RECORD_UNSYNCED, length, text, count);
}

static void list_file_change(const struct change *change) {
  char real[PATH_MAX] = "";
  require(readlink(own_descriptor_path(change->file->fd), real, sizeof real - 1) > 0, "find the name of a file");
  reply_with_change(change->kind == CHANGE_WRITE ? "write" : "resize", real, NULL, change->length);
}

void list_unsynced(void) {
  for (size_t i = 0; i < change_count; i += 1) {
    if (changes[i].kind == CHANGE_ENTRY) reply_with_change("entry", changes[i].from, changes[i].to, 0);
    else list_file_change(&changes[i]);
  }
}

/* ---- Power loss ---- */

static void require_restored(bool condition) { require(condition, "undo an unsynced change"); }

static void write_extent(int fd, struct extent extent) {
  require_restored(lseek(fd, extent.offset, SEEK_SET) >= 0 && write_all(fd, extent.bytes, extent.length));
}

static void undo_entry(const struct change *change) {
  if (change->from == NULL) return require_restored(remove(change->to) == 0);
  if (change->to != NULL) require_restored(rename(change->to, change->from) == 0);
  const char *removed = change->to != NULL ? change->to : change->from;
  if (S_ISDIR(change->removed_mode)) require_restored(mkdir(removed, change->removed_mode & ACCESSPERMS) == 0);
  else if (change->removed_mode != 0) require_restored(link(backup_path(change->number), removed) == 0);
}

static void undo_file_change(const struct change *change) {
  require_restored(ftruncate(change->file->fd, change->old_length) == 0);
  write_extent(change->file->fd, change->overwritten);
}

static struct extent read_sectors_of(const struct change *write) {
  off_t offset = write->overwritten.offset;
  return read_extent(write->file->fd, offset - offset % SECTOR_BYTES, roundup(offset + write->length, SECTOR_BYTES));
}

static void write_some_sectors(int fd, struct extent sectors, uint64_t seed) {
  for (size_t at = 0; at < sectors.length; at += SECTOR_BYTES) {
    struct extent sector = {sectors.offset + at, MIN(SECTOR_BYTES, sectors.length - at), sectors.bytes + at};
    if (mix_bits(seed << 32 | at) & 1) write_extent(fd, sector);
  }
}

static void write_first_sectors(int fd, struct extent sectors, uint64_t seed) {
  if (sectors.length == 0) return;
  sectors.length = mix_bits(seed) % howmany(sectors.length, SECTOR_BYTES) * SECTOR_BYTES;
  write_extent(fd, sectors);
}

static void extend_to(int fd, off_t length) {
  if (lseek(fd, 0, SEEK_END) < length) require_restored(ftruncate(fd, length) == 0);
}

static void redo_file_change(const struct change *change, struct extent sectors, enum survival fate, uint32_t seed) {
  int fd = change->file->fd;
  if (change->kind == CHANGE_RESIZE) require_restored(ftruncate(fd, change->length) == 0);
  else if (fate == SURVIVAL_TORN) write_some_sectors(fd, sectors, seed);
  else if (fate == SURVIVAL_CUT) write_first_sectors(fd, sectors, seed);
  else if (fate == SURVIVAL_ONLY_LENGTH) extend_to(fd, change->overwritten.offset + change->length);
  else write_extent(fd, sectors);
}

/* Rolls files back to their durable state, saving each surviving write along the way, then reapplies the survivors. */
void lose_power(const char *survivals, size_t count, uint32_t seed) {
  open_dirty_files_for_writing();
  if (count != change_count) fail(RECORD_FAILED, 0, "a power loss lists %zu of %zu changes", count, change_count);
  struct extent *sectors = allocate(count * sizeof *sectors);
  for (size_t i = count; i-- > 0;) {
    if (changes[i].kind == CHANGE_WRITE && survivals[i] != SURVIVAL_LOST) sectors[i] = read_sectors_of(&changes[i]);
    if (changes[i].kind != CHANGE_ENTRY) undo_file_change(&changes[i]);
    else if (survivals[i] == SURVIVAL_LOST) undo_entry(&changes[i]);
  }
  for (size_t i = 0; i < count; i += 1) {
    if (changes[i].kind == CHANGE_ENTRY || survivals[i] == SURVIVAL_LOST) continue;
    redo_file_change(&changes[i], sectors[i], survivals[i], seed + i);
    free(sectors[i].bytes);
  }
  free(sectors);
  clear_journal();
}
