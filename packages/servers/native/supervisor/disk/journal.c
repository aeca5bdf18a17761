#include "disk/journal.h"

#include <inttypes.h>
#include <libgen.h>

struct change *changes;
size_t change_count;

static size_t capacity;
static uint64_t next_number = 1;
static struct dirty_file *dirty_files;

static struct change *add_change(enum change_kind kind, ino_t inode) {
  if (change_count == capacity) {
    capacity = MAX(2 * capacity, 64);
    changes = reallocate(changes, capacity * sizeof *changes);
  }
  changes[change_count] = (struct change){.kind = kind, .number = next_number++, .inode = inode};
  return &changes[change_count++];
}

/* ---- Bytes and lengths ---- */

const char *own_descriptor_path(int fd) {
  static char text[32];
  snprintf(text, sizeof text, "/proc/self/fd/%d", fd);
  return text;
}

off_t read_length(int fd) {
  struct stat status;
  require(stat(real_descriptor_path(fd), &status) == 0, "read the length of a file");
  return status.st_size;
}

int open_despite_mode(const char *real, int access) {
  struct stat status;
  int fd = open(real, access | O_CLOEXEC);
  if (fd >= 0 || errno != EACCES || stat(real, &status) != 0) return fd;
  chmod(real, S_IRUSR | S_IWUSR);
  fd = open(real, access | O_CLOEXEC);
  chmod(real, status.st_mode);
  return fd;
}

static struct dirty_file *find_dirty_file(const char *real, ino_t inode) {
  FOR_EACH(file, dirty_files)
    if (file->inode == inode) return file;
  struct dirty_file *file = allocate(sizeof *file);
  *file = (struct dirty_file){.next = dirty_files, .inode = inode, .fd = open_despite_mode(real, O_RDONLY)};
  require(file->fd >= 0, "keep a file with unsynced writes open");
  dirty_files = file;
  return file;
}

void open_dirty_files_for_writing(void) {
  FOR_EACH(file, dirty_files) {
    int fd = open_despite_mode(own_descriptor_path(file->fd), O_RDWR);
    require(fd >= 0, "open a file with unsynced writes");
    close(file->fd);
    file->fd = fd;
  }
}

struct dirty_file *retain_dirty_file(struct dirty_file *file) {
  file->references += 1;
  return file;
}

void release_dirty_file(struct dirty_file *file) {
  if (--file->references > 0) return;
  REMOVE(dirty_files, file);
  close(file->fd);
  free(file);
}

static struct change *add_file_change(enum change_kind kind, const char *real, ino_t inode, off_t length) {
  struct change *change = add_change(kind, inode);
  change->file = retain_dirty_file(find_dirty_file(real, inode));
  change->length = length;
  change->old_length = lseek(change->file->fd, 0, SEEK_END);
  return change;
}

struct extent read_extent(int fd, off_t offset, off_t end) {
  if (end <= offset) return (struct extent){.offset = offset};
  char *bytes = reallocate(NULL, end - offset);
  ssize_t length = pread(fd, bytes, end - offset, offset);
  require(length >= 0, "read one of the server's files");
  return (struct extent){offset, length, bytes};
}

void journal_write(const char *real, ino_t inode, off_t offset, size_t length) {
  struct change *change = add_file_change(CHANGE_WRITE, real, inode, length);
  change->overwritten = read_extent(change->file->fd, offset, MIN(offset + change->length, change->old_length));
}

void journal_store(const char *real, ino_t inode, struct extent overwritten) {
  overwritten.bytes = memcpy(reallocate(NULL, overwritten.length), overwritten.bytes, overwritten.length);
  add_file_change(CHANGE_WRITE, real, inode, overwritten.length)->overwritten = overwritten;
}

off_t find_end_of_data(int fd, off_t offset) {
  for (off_t data; (data = lseek(fd, offset, SEEK_DATA)) >= 0;) offset = lseek(fd, data, SEEK_HOLE);
  return offset;
}

void journal_resize(const char *real, ino_t inode, off_t length) {
  struct change *change = add_file_change(CHANGE_RESIZE, real, inode, length);
  change->overwritten = read_extent(change->file->fd, length, find_end_of_data(change->file->fd, length));
}

/* ---- Names ---- */

const char *data_name(const char *real) {
  if (real == NULL) return "";
  const char *rest = real + strlen(real_directory) + strlen("/data");
  return *rest == '\0' ? "/data" : rest + 1;
}

void visit_data_files(int (*visit)(const char *real, const struct stat *status, int type, struct FTW *place)) {
  enum { MAX_OPEN_FOLDERS = 16 };
  char data[PATH_MAX + 8];
  snprintf(data, sizeof data, "%s/data", real_directory);
  nftw(data, visit, MAX_OPEN_FOLDERS, FTW_PHYS);
}

const char *backup_path(uint64_t change_number) {
  static char text[PATH_MAX + 32];
  snprintf(text, sizeof text, "%s/removed-%" PRIu64, real_directory, change_number);
  return text;
}

static bool has_backup(const struct change *change) {
  return change->removed_mode != 0 && !S_ISDIR(change->removed_mode);
}

static char *copy_path(const struct path *path) {
  return path == NULL ? NULL : strcpy(allocate(strlen(path->real) + 1), path->real);
}

static ino_t directory_of(const struct path *path) {
  if (path == NULL) return 0;
  char parent[PATH_MAX];
  struct stat status;
  return stat(dirname(strcpy(parent, path->real)), &status) == 0 ? status.st_ino : 0;
}

/* Journals a directory entry change. Any of the paths may be NULL. */
static void add_entry(ino_t inode, const struct path *from, const struct path *to, const struct path *removed) {
  struct change *change = add_change(CHANGE_ENTRY, inode);
  change->from = copy_path(from);
  change->to = copy_path(to);
  change->from_directory = directory_of(from);
  change->to_directory = directory_of(to);
  change->removed_mode = removed == NULL ? 0 : removed->status.st_mode;
  change->removed_inode = removed == NULL ? 0 : removed->status.st_ino;
  if (has_backup(change)) require(link(removed->real, backup_path(change->number)) == 0, "keep a removed file");
}

int count_backups(ino_t inode) {
  int count = 0;
  for (size_t i = 0; i < change_count; i += 1) count += has_backup(&changes[i]) && changes[i].removed_inode == inode;
  return count;
}

static void free_change(struct change *change) {
  if (has_backup(change)) unlink(backup_path(change->number));
  free(change->from);
  free(change->to);
  free(change->overwritten.bytes);
  if (change->file != NULL) release_dirty_file(change->file);
}

/* A removed directory has no backup, so the real file system may give its number to another file. */
static void forget_directory(ino_t inode) {
  for (struct change *change = changes; change < changes + change_count; change += 1) {
    ino_t *numbers[] = {&change->inode, &change->removed_inode, &change->from_directory, &change->to_directory};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i += 1)
      if (*numbers[i] == inode) *numbers[i] = 0;
  }
}

long confirm_change(long result) {
  struct change *change = &changes[change_count - 1];
  if (result < 0) free_change(&changes[--change_count]);
  else if (change->kind == CHANGE_WRITE) change->length = result;
  else if (S_ISDIR(change->removed_mode)) forget_directory(change->removed_inode);
  return result;
}

void journal_creation(const struct path *path) {
  struct stat status;
  if (path->area != AREA_DATA) return;
  require(lstat(path->real, &status) == 0, "stat a new file");
  add_entry(status.st_ino, NULL, path, NULL);
  changes[change_count - 1].is_first_name = status.st_nlink == 1;
}

long unlink_with_journal(const struct path *path, int flags) {
  bool is_journaled = path->area == AREA_DATA;
  if (is_journaled) add_entry(path->status.st_ino, path, NULL, path);
  long result = result_of(unlinkat(AT_FDCWD, path->real, flags));
  return is_journaled ? confirm_change(result) : result;
}

long rename_with_journal(const struct path *from, const struct path *to) {
  /* A rename between two names of one file does nothing. */
  bool is_journaled = from->area == AREA_DATA && !(to->exists && to->status.st_ino == from->status.st_ino);
  if (is_journaled) add_entry(from->status.st_ino, from, to, to->exists ? to : NULL);
  long result = result_of(rename(from->real, to->real));
  return is_journaled ? confirm_change(result) : result;
}

/* ---- Syncs ---- */

static bool has_new_length(ino_t inode) {
  for (const struct change *change = changes; change < changes + change_count; change += 1) {
    if (change->inode != inode || change->kind == CHANGE_ENTRY) continue;
    if (change->kind == CHANGE_RESIZE || change->overwritten.offset + change->length > change->old_length) return true;
  }
  return false;
}

struct sync_scope scope_of_sync(const struct stat *status, enum sync_kind kind) {
  uint64_t last = next_number - 1;
  if (status == NULL) return (struct sync_scope){.last_entry = last, .last_write = last};
  bool covers_renames = kind == FULL_SYNC || S_ISDIR(status->st_mode) || has_new_length(status->st_ino);
  return (struct sync_scope){last, last, status->st_ino, covers_renames};
}

static bool concerns(struct sync_scope scope, const struct change *change) {
  if (change->number > (change->kind == CHANGE_ENTRY ? scope.last_entry : scope.last_write)) return false;
  if (scope.inode == 0 || scope.inode == change->from_directory || scope.inode == change->to_directory) return true;
  if (scope.inode != change->inode) return false;
  return change->kind != CHANGE_ENTRY || scope.covers_renames || change->is_first_name;
}

/* Whether two paths are equal, or one is inside the other. Either may be NULL. */
static bool overlap(const char *one, const char *other) {
  if (one == NULL || other == NULL) return false;
  size_t length = MIN(strlen(one), strlen(other));
  return strncmp(one, other, length) == 0 && strchr("/", one[length]) != NULL && strchr("/", other[length]) != NULL;
}

static bool involves(const struct change *entry, ino_t inode, const char *real) {
  bool has_inode = inode != 0 && (inode == entry->inode || inode == entry->removed_inode);
  return has_inode || overlap(entry->from, real) || overlap(entry->to, real);
}

static bool depends_on(const struct change *later, const struct change *earlier) {
  return involves(later, earlier->inode, earlier->from) || involves(later, earlier->removed_inode, earlier->to);
}

/* Marks the changes that concern the synced file, and the earlier entry changes that those depend on. */
static void mark_covered(struct sync_scope scope) {
  const struct change **entries = allocate(change_count * sizeof *entries);
  size_t entry_count = 0;
  for (size_t i = change_count; i-- > 0;) {
    struct change *change = &changes[i];
    change->is_covered = concerns(scope, change);
    if (change->kind != CHANGE_ENTRY) continue;
    for (size_t later = 0; later < entry_count && !change->is_covered; later += 1)
      change->is_covered = scope.is_ordered || depends_on(entries[later], change);
    if (change->is_covered) entries[entry_count++] = change;
  }
  free(entries);
}

void make_durable(struct sync_scope scope) {
  mark_covered(scope);
  size_t left = 0;
  for (size_t i = 0; i < change_count; i += 1) {
    if (changes[i].is_covered) free_change(&changes[i]);
    else changes[left++] = changes[i];
  }
  change_count = left;
}

void clear_journal(void) { make_durable(scope_of_sync(NULL, FULL_SYNC)); }
