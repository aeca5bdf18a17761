#include "disk/disk.h"

#include <sys/file.h>
#include <sys/mman.h>

#include "core/tracee.h"
#include "disk/file-calls.h"
#include "disk/journal.h"
#include "disk/lost-pages.h"
#include "disk/mapped-files.h"
#include "tasks/memory.h"
#include "time/clock.h"

enum { LOCK_RETRY_NANOS = 10 * MILLISECOND };

int64_t sync_nanos;
enum sync_rules sync_rules;

static void close_disk_file(struct file *file) { free(((struct disk_file *)file)->listing); }

const struct file_type DISK_FILE = {.close = close_disk_file};

/* ---- Syncs ---- */

/* As on Linux, each open file gets the error once, from its next sync. */
static void fail_sync(ino_t inode) {
  lose_unsynced_writes(inode);
  FOR_EACH(process, processes) {
    for (int fd = 0; fd < process->descriptor_count; fd += 1) {
      struct disk_file *file = (struct disk_file *)file_in(process, fd);
      if (file != NULL && file->file.type == &DISK_FILE && file->status.st_ino == inode)
        file->has_sync_error |= file->area == AREA_DATA;
    }
  }
}

/* Returns the changes that a sync covers if it starts now. */
static struct sync_scope start_sync(const struct disk_file *file, enum sync_kind kind) {
  if (sync_rules & SYNC_LIES || (file != NULL && file->area != AREA_DATA)) return (struct sync_scope){0};
  collect_stores(file == NULL ? 0 : file->status.st_ino, 0, MAX_OFFSET);
  struct sync_scope scope = scope_of_sync(file == NULL ? NULL : &file->status, kind);
  scope.is_ordered = sync_rules & SYNC_ORDERS_ENTRIES;
  return scope;
}

static long end_sync(struct disk_file *file) {
  const struct call *call = &current->call;
  if (call->decision.error == 0) make_durable(call->sync_scope);
  else if (call->sync_scope.inode != 0) fail_sync(call->sync_scope.inode);
  bool has_error = call->decision.error != 0 || (file != NULL && file->has_sync_error);
  if (file != NULL) file->has_sync_error = false;
  return has_error ? -EIO : 0;
}

/*
 * Syncs a file, or everything if `file` is NULL. Returns 0 or -EIO once the sync is complete. The duration is measured
 * in request time, so it doesn't depend on how far ahead the server's clock is.
 */
static long await_sync(struct disk_file *file, enum sync_kind kind) {
  struct call *call = &current->call;
  if (!call->is_retry) {
    call->sync_end_nanos = request_nanos + sync_nanos;
    call->sync_scope = start_sync(file, kind);
    reply(RECORD_SYNCED, 0);
  }
  return call->sync_end_nanos > request_nanos ? park(NULL, UNINTERRUPTIBLE) : end_sync(file);
}

static long sync_descriptor(int fd, enum sync_kind kind) {
  struct disk_file *file = file_of_type(fd, &DISK_FILE);
  if (current->call.is_retry) return await_sync(file, kind);
  if (file == NULL) return wrong_file(fd, EINVAL);
  /* A sync that is going to fail takes its time too. */
  return file->area == AREA_DATA && report_sync(fd) == HOLD ? HOLD : await_sync(file, kind);
}

long on_fsync(int fd) { return sync_descriptor(fd, FULL_SYNC); }

long on_fdatasync(int fd) { return sync_descriptor(fd, DATA_SYNC); }

long on_sync(void) { return report_sync_of_all() == HOLD ? HOLD : await_sync(NULL, FULL_SYNC); }

/* Finds the file in /data behind a shared mapping, even if it has been removed. Returns false if there is none. */
static bool find_mapped_file(const struct mapping *mapping, struct path *path) {
  bool is_shared_file = mapping->name[0] == '/' && mapping->permissions[3] == 's';
  if (!is_shared_file || resolve_text(AT_FDCWD, mapping->name, 0, path) < 0) return false;
  if (!path->exists) path->status = (struct stat){.st_ino = mapping->inode, .st_mode = S_IFREG};
  return path->area == AREA_DATA;
}

long on_msync(address_t address, size_t length, int flags) {
  if (!(flags & MS_SYNC) || flags & MS_ASYNC || length == 0) return PASS;
  if (current->call.is_retry) return await_sync(NULL, FULL_SYNC);
  TRY(INJECT(SYS_msync, address, length, flags & ~MS_SYNC));
  struct path path, last = {0};
  for (address_t next = address; next < address + length;) {
    struct mapping mapping = find_mapping(next);
    next = mapping.end;
    if (!find_mapped_file(&mapping, &path)) continue;
    /* If the range covers several files, only the last one's sync takes time and can fail. */
    if (last.area == AREA_DATA && last.status.st_ino != path.status.st_ino)
      make_durable(start_sync(&(struct disk_file){.area = last.area, .status = last.status}, DATA_SYNC));
    last = path;
  }
  if (last.area != AREA_DATA) return 0;
  if (report_path_call("msync", &last, NULL) == HOLD) return HOLD;
  return await_sync(&(struct disk_file){.area = last.area, .status = last.status}, DATA_SYNC);
}

/* ---- Reads ---- */

long read_from_disk(int fd) {
  struct disk_file *file = file_of_type(fd, &DISK_FILE);
  if (file != NULL && file->area == AREA_DATA) TRY(report_read(fd));
  return PASS;
}

/* ---- Writes ---- */

static off_t read_position(int fd) {
  char name[32], text[64] = "";
  snprintf(name, sizeof name, "fdinfo/%d", fd);
  int info = open(real_process_path(name), O_RDONLY | O_CLOEXEC);
  require(info >= 0 && read(info, text, sizeof text - 1) > 0, "read the position of a file");
  close(info);
  return atol(text + strlen("pos:"));
}

/* Returns the descriptor's file if it is in /data and open for writing, and NULL otherwise. */
static struct disk_file *journaled_file(int fd) {
  struct disk_file *file = file_of_type(fd, &DISK_FILE);
  return file != NULL && file->area == AREA_DATA && (file->file.flags & O_ACCMODE) != O_RDONLY ? file : NULL;
}

/* Runs a write that stops at `end`. The kernel shortens it, as it does when a disk fills up. */
static long run_short_write(off_t end) {
  pid_t pid = current->process->pid;
  struct rlimit usual;
  require(prlimit(pid, RLIMIT_FSIZE, NULL, &usual) == 0, "shorten a write");
  require(prlimit(pid, RLIMIT_FSIZE, &(struct rlimit){end, usual.rlim_max}, NULL) == 0, "shorten a write");
  long count = run_call();
  require(prlimit(pid, RLIMIT_FSIZE, &usual, NULL) == 0, "shorten a write");
  return count;
}

static long write_with_journal(int fd, size_t length, off_t offset) {
  struct disk_file *file = journaled_file(fd);
  if (file == NULL || length == 0) return check_space(run_call());
  if (file->file.flags & O_APPEND) offset = read_length(fd);
  else if (offset == AT_POSITION) offset = read_position(fd);
  TRY(report_write(fd, offset, length));
  size_t max_bytes = current->call.decision.max_bytes;
  ino_t inode = file->status.st_ino;
  off_t end = offset + MIN(max_bytes == 0 ? length : max_bytes, (size_t)(MAX_OFFSET - offset));
  /* A direct write only completes whole blocks. */
  if (max_bytes != 0 && file->file.flags & O_DIRECT) end -= end % PAGE_BYTES;
  if (max_bytes != 0 && end <= offset) return -ENOSPC;
  collect_stores(inode, offset, end);
  redirty_lost_pages(inode, offset, end);
  journal_write(real_descriptor_path(fd), inode, offset, end - offset);
  long count = confirm_change(check_space(max_bytes == 0 ? run_call() : run_short_write(end)));
  if (count > 0) copy_written(inode, offset, offset + count);
  return count;
}

static struct resize journal_length(const char *real, ino_t inode, off_t length) {
  collect_stores(inode, length, MAX_OFFSET);
  redirty_lost_pages(inode, length, MAX_OFFSET);
  journal_resize(real, inode, length);
  return (struct resize){inode, length};
}

struct resize begin_resize(const struct path *path, off_t length) {
  const struct stat *status = &path->status;
  if (path->area != AREA_DATA || !S_ISREG(status->st_mode) || !(status->st_mode & S_IWUSR)) return NO_RESIZE;
  return length < 0 || length == status->st_size ? NO_RESIZE : journal_length(path->real, status->st_ino, length);
}

long end_resize(struct resize resize, long result) {
  if (resize.inode != 0 && confirm_change(result) >= 0) copy_length(resize.inode, resize.length);
  return check_space(result);
}

void note_shared_mapping(int fd) {
  struct disk_file *file = journaled_file(fd);
  if (file == NULL) return;
  /* Ignore the mapping's protection, because mprotect can change it later. */
  if ((file->file.flags & O_ACCMODE) == O_RDWR) watch_mapped_file(real_descriptor_path(fd), file->status.st_ino);
  /* barksim only restores files whose modification time changed, and on tmpfs a store may not update it. */
  require(utimensat(AT_FDCWD, real_descriptor_path(fd), NULL, 0) == 0, "touch a file");
}

long write_to_disk(int fd, size_t length, off_t offset) {
  struct call *call = &current->call;
  struct disk_file *file = file_of_type(fd, &DISK_FILE);
  if (!call->is_retry) {
    if (file == NULL) return wrong_file(fd, ESPIPE);
    if (file->area == AREA_TEMPORARY) reply(RECORD_PRINTS, 0);
    long count = write_with_journal(fd, length, offset);
    TRY(count);
    if (!(file_of(fd)->flags & O_DSYNC)) return count;
    call->progress = count;
  }
  bool is_full_sync = file != NULL && (file->file.flags & O_SYNC) == O_SYNC;
  TRY(await_sync(file, is_full_sync ? FULL_SYNC : DATA_SYNC));
  return call->progress;
}

long on_ftruncate(int fd, off_t length) {
  struct disk_file *file = journaled_file(fd);
  struct resize resize = NO_RESIZE;
  if (file != NULL && length >= 0) {
    TRY(report_ftruncate(fd, length));
    resize = journal_length(real_descriptor_path(fd), file->status.st_ino, length);
  }
  return end_resize(resize, INJECT(SYS_ftruncate, fd, length));
}

/* Only extends the file with a hole, because servers preallocate hundreds of megabytes for their logs. */
long on_fallocate(int fd, int mode, off_t offset, off_t length) {
  struct path path;
  TRY(resolve(fd, 0, AT_EMPTY_PATH, &path));
  if (path.file != NULL) return -ESPIPE;
  if (offset < 0 || length <= 0) return -EINVAL;
  if (length > MAX_OFFSET - offset) return -EFBIG;
  if (mode != 0) return mode == FALLOC_FL_KEEP_SIZE ? 0 : -EOPNOTSUPP;
  return offset + length > path.status.st_size ? on_ftruncate(fd, offset + length) : 0;
}

/* ---- Locks. Locks on host files are faked, because other programs would see real ones ---- */

static bool has_real_locks(int fd) {
  struct disk_file *file = file_of_type(fd, &DISK_FILE);
  return file != NULL && is_writable(file->area);
}

static long retry_lock(long result, bool waits) {
  if (result != -EAGAIN || !waits) return result;
  current->call.deadline_nanos = after(LOCK_RETRY_NANOS);
  return park(NULL, FAILS_WITH_EINTR);
}

long on_flock(int fd, int operation) {
  if (!has_real_locks(fd)) return wrong_file(fd, 0);
  return retry_lock(INJECT(SYS_flock, fd, operation | LOCK_NB), !(operation & LOCK_NB));
}

long take_lock(int fd, int command, address_t lock, bool waits) {
  return has_real_locks(fd) ? retry_lock(INJECT(SYS_fcntl, fd, command, lock), waits) : 0;
}

long find_lock(int fd, address_t lock) {
  struct flock found;
  if (has_real_locks(fd)) TRY(run_call());
  TRY(READ(lock, found));
  if (!has_real_locks(fd)) found.l_type = F_UNLCK;
  pid_t holder = found.l_type == F_UNLCK ? 0 : found.l_pid;
  FOR_EACH(process, processes)
    if (process->pid == holder) found.l_pid = process->id;
  return WRITE(lock, found);
}
