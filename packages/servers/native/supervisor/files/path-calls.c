#include "files/path-calls.h"

#include <sys/mman.h>

#include "core/call-table.h"
#include "core/machine.h"
#include "core/random.h"
#include "core/tracee.h"
#include "disk/disk.h"
#include "disk/file-calls.h"
#include "disk/journal.h"
#include "files/status.h"

/* Flags that aren't passed to the kernel, since files never need to reach the real disk. */
enum { SIMULATED_FLAGS = O_DIRECT | O_SYNC | O_ASYNC | O_NOATIME };

static mode_t masked(mode_t mode) { return mode & ACCESSPERMS & ~current->process->inherited.umask; }

static long check_writable(const struct path *path) { return is_writable(path->area) ? 0 : -EROFS; }

static long check_removable(const struct path *path) { return path->is_mount ? -EBUSY : check_writable(path); }

static long note_creation(struct path *path) {
  TRY(result_of(lstat(path->real, &path->status)));
  path->exists = true;
  renumber_inode(&path->status);
  journal_creation(path);
  return 0;
}

/* ---- Opening ---- */

static long check_opening(const struct path *path, int flags) {
  if (!path->exists) return flags & O_CREAT ? check_writable(path) : -ENOENT;
  if (flags & O_CREAT && flags & O_EXCL) return -EEXIST;
  if (path->file != NULL || path->area == AREA_DEVICE || path->area == AREA_RANDOM) return 0;
  mode_t mode = path->status.st_mode;
  if (S_ISLNK(mode)) return -ELOOP;
  if (!S_ISREG(mode) && !S_ISDIR(mode)) return -ENXIO;
  return flags & (O_ACCMODE | O_TRUNC) ? check_writable(path) : 0;
}

/* Registers a newly opened real file. `status` is NULL if the call created it. */
static long add_disk_file(int fd, int flags, enum area area, const struct stat *status) {
  struct disk_file *file = create_file(&DISK_FILE, sizeof *file, flags);
  file->area = area;
  if (status != NULL) {
    file->status = *status;
  } else {
    require(stat(real_descriptor_path(fd), &file->status) == 0, "stat a new file");
    renumber_inode(&file->status);
  }
  set_descriptor(fd, &file->file, flags);
  return fd;
}

long on_openat(int directory_fd, address_t name, int flags, mode_t mode) {
  struct path path;
  if (flags & O_PATH) flags &= O_PATH | O_CLOEXEC | O_DIRECTORY | O_NOFOLLOW;
  bool follows = !(flags & O_NOFOLLOW) && !(flags & O_CREAT && flags & O_EXCL);
  TRY(resolve(directory_fd, name, follows ? 0 : AT_SYMLINK_NOFOLLOW, &path));
  TRY(check_opening(&path, flags));
  /* Not every real file system supports O_TMPFILE, so programs have a fallback. */
  if ((flags & O_TMPFILE) == O_TMPFILE) return -EOPNOTSUPP;
  if (path.file != NULL) return add_descriptor(retain_file(path.file), flags);
  if (path.area == AREA_RANDOM) return add_descriptor(create_file(&RANDOM_DEVICE, sizeof(struct file), flags), flags);
  if (path.area == AREA_INVENTED) refresh_invented_file(path.virtual);
  if (!path.exists) TRY(report_path_call("create", &path, NULL));
  else if (flags & O_TRUNC) TRY(report_truncate(&path, 0));
  struct resize resize = path.exists && flags & O_TRUNC ? begin_resize(&path, 0) : NO_RESIZE;
  long fd = INJECT(SYS_openat, AT_FDCWD, lend_path(&path), flags & ~SIMULATED_FLAGS, masked(mode));
  TRY(end_resize(resize, fd));
  if (!path.exists) journal_creation(&path);
  return add_disk_file(fd, flags, path.area, path.exists ? &path.status : NULL);
}

long on_memfd_create(address_t name, int flags) {
  long fd = run_call();
  TRY(fd);
  return add_disk_file(fd, O_RDWR | (flags & MFD_CLOEXEC ? O_CLOEXEC : 0), AREA_TEMPORARY, NULL);
}

/* ---- Changing directories ---- */

static long resolve_new(int directory_fd, address_t name, struct path *path) {
  TRY(resolve(directory_fd, name, AT_SYMLINK_NOFOLLOW, path));
  return path->exists ? -EEXIST : check_writable(path);
}

long create_socket_file(struct path *path) {
  TRY(check_writable(path));
  TRY(result_of(mknod(path->real, S_IFSOCK | masked(ACCESSPERMS), 0)));
  return note_creation(path);
}

long on_mkdirat(int directory_fd, address_t name, mode_t mode) {
  struct path path;
  TRY(resolve_new(directory_fd, name, &path));
  TRY(report_path_call("mkdir", &path, NULL));
  TRY(result_of(mkdir(path.real, masked(mode))));
  return note_creation(&path);
}

long on_symlinkat(address_t target, int directory_fd, address_t name) {
  char text[PATH_MAX];
  struct path path;
  TRY(read_path(target, text));
  TRY(resolve_new(directory_fd, name, &path));
  TRY(report_path_call("symlink", &path, NULL));
  TRY(result_of(symlink(text, path.real)));
  return note_creation(&path);
}

long on_linkat(int from_fd, address_t from_name, int to_fd, address_t to_name, int flags) {
  struct path from, to;
  TRY(resolve_existing(from_fd, from_name, flags & AT_SYMLINK_FOLLOW ? 0 : AT_SYMLINK_NOFOLLOW, &from));
  TRY(resolve_new(to_fd, to_name, &to));
  if (from.area != to.area) return -EXDEV;
  TRY(report_path_call("link", &from, &to));
  TRY(result_of(link(from.real, to.real)));
  journal_creation(&to);
  return 0;
}

long on_unlinkat(int directory_fd, address_t name, int flags) {
  struct path path;
  TRY(resolve_existing(directory_fd, name, AT_SYMLINK_NOFOLLOW, &path));
  TRY(check_removable(&path));
  TRY(report_path_call(flags & AT_REMOVEDIR ? "rmdir" : "unlink", &path, NULL));
  return unlink_with_journal(&path, flags);
}

long on_renameat2(int from_fd, address_t from_name, int to_fd, address_t to_name, int flags) {
  struct path from, to;
  if (flags & ~RENAME_NOREPLACE) return refuse(EINVAL, "renameat2 with the flags %#x", flags);
  TRY(resolve_existing(from_fd, from_name, AT_SYMLINK_NOFOLLOW, &from));
  TRY(resolve(to_fd, to_name, AT_SYMLINK_NOFOLLOW, &to));
  if (from.area != to.area) return -EXDEV;
  TRY(check_removable(&from));
  TRY(check_removable(&to));
  if (flags & RENAME_NOREPLACE && to.exists) return -EEXIST;
  TRY(report_path_call("rename", &from, &to));
  return rename_with_journal(&from, &to);
}

long on_renameat(int from_fd, address_t from_name, int to_fd, address_t to_name) {
  return on_renameat2(from_fd, from_name, to_fd, to_name, 0);
}

/* ---- Changing files ---- */

static long resolve_writable(int directory_fd, address_t name, int flags, struct path *path) {
  TRY(resolve_existing(directory_fd, name, name == 0 ? AT_EMPTY_PATH : flags, path));
  return check_writable(path);
}

long on_truncate(address_t name, off_t length) {
  struct path path;
  TRY(resolve_writable(AT_FDCWD, name, 0, &path));
  TRY(report_truncate(&path, length));
  struct resize resize = begin_resize(&path, length);
  return end_resize(resize, result_of(truncate(path.real, length)));
}

long on_fchmodat(int directory_fd, address_t name, mode_t mode) {
  struct path path;
  TRY(resolve_writable(directory_fd, name, 0, &path));
  return result_of(chmod(path.real, mode & ACCESSPERMS));
}

long on_fchmod(int fd, mode_t mode) { return on_fchmodat(fd, 0, mode); }

/* Only validates the path, because file timestamps are fixed. */
long on_utimensat(int directory_fd, address_t name, address_t times, int flags) {
  struct path path;
  return resolve_writable(directory_fd, name, flags, &path);
}

/* ---- Queries ---- */

long on_faccessat2(int directory_fd, address_t name, int mode, int flags) {
  struct path path;
  TRY(resolve_existing(directory_fd, name, flags, &path));
  if (mode == F_OK || path.file != NULL || S_ISLNK(path.status.st_mode)) return 0;
  if (mode & W_OK && !S_ISCHR(path.status.st_mode)) TRY(check_writable(&path));
  return result_of(access(path.real, mode));
}

long on_faccessat(int directory_fd, address_t name, int mode) { return on_faccessat2(directory_fd, name, mode, 0); }

long on_readlinkat(int directory_fd, address_t name, address_t buffer, int capacity) {
  struct path path;
  char target[PATH_MAX];
  if (capacity <= 0) return -EINVAL;
  TRY(resolve_existing(directory_fd, name, AT_SYMLINK_NOFOLLOW, &path));
  TRY(read_link(&path, target));
  size_t length = strnlen(target, capacity);
  TRY(write_memory(buffer, target, length));
  return length;
}

long on_chdir(address_t name) {
  struct path path;
  TRY(resolve_existing(AT_FDCWD, name, 0, &path));
  return INJECT(SYS_chdir, lend_path(&path));
}

long on_getcwd(address_t buffer, size_t capacity) {
  char text[PATH_MAX];
  TRY(read_descriptor_path(AT_FDCWD, text));
  size_t length = strlen(text) + 1;
  if (length > capacity) return -ERANGE;
  TRY(write_memory(buffer, text, length));
  return length;
}

long on_umask(mode_t mask) {
  mode_t old_mask = current->process->inherited.umask;
  current->process->inherited.umask = mask & ACCESSPERMS;
  return old_mask;
}
