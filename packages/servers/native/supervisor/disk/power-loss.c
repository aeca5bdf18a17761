#include "disk/power-loss.h"

#include "disk/journal.h"

/* Sector writes are atomic. Databases rely on this when they rewrite a log page. */
enum { SECTOR_BYTES = 512 };

/* ---- Listing ---- */

static void reply_with_change(const char *type, const char *real, const char *detail, off_t length) {
  char text[3 * PATH_MAX];
  int count = snprintf(text, sizeof text, "%s%c%s%c%s", type, '\0', data_name(real), '\0', detail);
  reply_with(RECORD_UNSYNCED, length, text, count);
}

static void list_file_change(const struct change *change) {
  char real[PATH_MAX] = "", offset[32] = "";
  require(readlink(own_descriptor_path(change->file->fd), real, sizeof real - 1) > 0, "find the name of a file");
  if (change->kind == CHANGE_WRITE) snprintf(offset, sizeof offset, "%ld", change->overwritten.offset);
  reply_with_change(change->kind == CHANGE_WRITE ? "write" : "resize", real, offset, change->length);
}

void list_unsynced(void) {
  for (size_t i = 0; i < change_count; i += 1) {
    if (changes[i].kind == CHANGE_ENTRY) reply_with_change("entry", changes[i].from, data_name(changes[i].to), 0);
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

static void write_kept_sectors(int fd, struct extent sectors, const char *fates) {
  for (size_t at = 0; at < sectors.length && *fates != '\0'; at += SECTOR_BYTES) {
    struct extent sector = {sectors.offset + at, MIN(SECTOR_BYTES, sectors.length - at), sectors.bytes + at};
    if (*fates++ == SURVIVAL_KEPT) write_extent(fd, sector);
  }
}

static void extend_to(int fd, off_t length) {
  if (lseek(fd, 0, SEEK_END) < length) require_restored(ftruncate(fd, length) == 0);
}

/* What survives of one change. */
struct survivor {
  /* The change's word in REQUEST_LOSE_POWER. */
  const char *fates;
  struct extent sectors;
};

static void redo_file_change(const struct change *change, struct survivor survivor) {
  int fd = change->file->fd;
  if (*survivor.fates == SURVIVAL_ONLY_LENGTH) extend_to(fd, change->overwritten.offset + change->length);
  else if (change->kind == CHANGE_WRITE) write_kept_sectors(fd, survivor.sectors, survivor.fates);
  else if (*survivor.fates == SURVIVAL_KEPT) require_restored(ftruncate(fd, change->length) == 0);
}

/* Rolls files back to their durable state, saving each surviving write along the way, then reapplies the survivors. */
void lose_power(char *words) {
  open_dirty_files_for_writing();
  struct survivor *survivors = allocate(change_count * sizeof *survivors);
  for (size_t i = 0; i < change_count; i += 1) {
    survivors[i].fates = strsep(&words, " ");
    if (survivors[i].fates == NULL) fail(RECORD_FAILED, 0, "a power loss lists %zu of %zu changes", i, change_count);
  }
  for (size_t i = change_count; i-- > 0;) {
    bool keeps_any = strchr(survivors[i].fates, SURVIVAL_KEPT) != NULL;
    if (changes[i].kind == CHANGE_WRITE && keeps_any) survivors[i].sectors = read_sectors_of(&changes[i]);
    if (changes[i].kind != CHANGE_ENTRY) undo_file_change(&changes[i]);
    else if (!keeps_any) undo_entry(&changes[i]);
  }
  for (size_t i = 0; i < change_count; i += 1) {
    if (changes[i].kind != CHANGE_ENTRY) redo_file_change(&changes[i], survivors[i]);
    free(survivors[i].sectors.bytes);
  }
  free(survivors);
  clear_journal();
}
