#include "files/status.h"

#include <dirent.h>
#include <linux/magic.h>
#include <search.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>

#include "core/machine.h"
#include "core/tracee.h"
#include "disk/disk.h"
#include "disk/journal.h"

enum { BLOCK_BYTES = 4096, SECTOR_BYTES = 512, DISK_BLOCKS = 1 << 24, DISK_MAJOR = 8, FILE_SECONDS = 1700000000 };
/* /proc uses a fixed inode number, because the real ones change when the kernel drops its caches. */
enum { PROCESS_INODE = 1 };

/* ---- Inode numbers ---- */

struct inode {
  dev_t real_device;
  ino_t real_number, number;
};

static void *inodes;
static ino_t last_number;

void reset_inodes(void) {
  tdestroy(inodes, free);
  inodes = NULL;
  last_number = PROCESS_INODE;
}

ino_t new_inode_number(void) { return ++last_number; }

static int compare_inodes(const void *left, const void *right) {
  return memcmp(left, right, offsetof(struct inode, number));
}

static struct inode *find_inode(const struct stat *real) {
  struct inode *inode = allocate(sizeof *inode);
  *inode = (struct inode){real->st_dev, real->st_ino};
  struct inode **found = tsearch(inode, &inodes, compare_inodes);
  require(found != NULL, "allocate memory");
  if (*found != inode) free(inode);
  return *found;
}

ino_t inode_number_of(const struct stat *real) {
  struct inode *inode = find_inode(real);
  if (inode->number == 0) inode->number = new_inode_number();
  return inode->number;
}

void renumber_inode(const struct stat *real) { find_inode(real)->number = new_inode_number(); }

/* ---- stat and statfs ---- */

static void describe_real_file(const struct path *path, struct stat *status) {
  const struct stat *real = &path->status;
  status->st_ino = path->area == AREA_PROCESS ? PROCESS_INODE : inode_number_of(real);
  status->st_mode = real->st_mode & ~S_ISGID;
  status->st_rdev = real->st_rdev;
  status->st_size = S_ISDIR(real->st_mode) ? BLOCK_BYTES : real->st_size;
  status->st_blocks = howmany(status->st_size, SECTOR_BYTES);
  if (!is_writable(path->area)) status->st_uid = status->st_gid = 0;
  else if (!S_ISDIR(real->st_mode)) status->st_nlink = real->st_nlink;
  if (path->area == AREA_DATA) status->st_nlink -= count_backups(real->st_ino);
}

long on_newfstatat(int directory_fd, address_t name, address_t status, int flags) {
  struct path path;
  TRY(resolve_existing(directory_fd, name, flags, &path));
  struct stat shown = {.st_nlink = 1, .st_uid = USER_ID, .st_gid = USER_ID, .st_blksize = BLOCK_BYTES};
  /* Report each area as a separate device. InnoDB never syncs a log on the same device as /dev/shm. */
  shown.st_dev = makedev(DISK_MAJOR, path.area);
  shown.st_atime = shown.st_mtime = shown.st_ctime = FILE_SECONDS;
  /* Go only reads /etc/hosts again if it looks modified. */
  if (path.area == AREA_INVENTED) shown.st_mtime += hosts_changes;
  if (path.file == NULL) {
    describe_real_file(&path, &shown);
  } else {
    shown.st_ino = path.file->inode;
    shown.st_mode = path.file->type->mode | S_IRUSR | S_IWUSR;
  }
  return WRITE(status, shown);
}

long on_fstat(int fd, address_t status) { return on_newfstatat(fd, 0, status, AT_EMPTY_PATH); }

static long describe_disk(address_t status) {
  struct statfs shown = {.f_type = EXT4_SUPER_MAGIC, .f_namelen = NAME_MAX};
  shown.f_bsize = shown.f_frsize = BLOCK_BYTES;
  shown.f_blocks = shown.f_files = DISK_BLOCKS;
  shown.f_bfree = shown.f_bavail = shown.f_ffree = DISK_BLOCKS / 2;
  return WRITE(status, shown);
}

long on_statfs(address_t name, address_t status) {
  struct path path;
  TRY(resolve_existing(AT_FDCWD, name, 0, &path));
  return describe_disk(status);
}

long on_fstatfs(int fd, address_t status) { return file_of(fd) == NULL ? -EBADF : describe_disk(status); }

/* ---- Directories ---- */

/* Appends an entry in the format of getdents64. */
static void add_entry(struct disk_file *folder, const char *folder_path, int real_fd, const struct dirent *real_entry) {
  struct stat real = {.st_dev = folder->status.st_dev, .st_ino = real_entry->d_ino};
  real.st_mode = DTTOIF(real_entry->d_type);
  if (real_entry->d_type == DT_UNKNOWN) fstatat(real_fd, real_entry->d_name, &real, AT_SYMLINK_NOFOLLOW);
  char virtual[2 * PATH_MAX];
  snprintf(virtual, sizeof virtual, "%s/%s", folder_path, real_entry->d_name);
  if (folder->area == AREA_HOST && is_hidden(virtual, real.st_mode)) return;
  size_t length = roundup(offsetof(struct dirent, d_name) + strlen(real_entry->d_name) + 1, sizeof(long));
  struct dirent entry;
  memset(&entry, 0, sizeof entry);
  entry.d_ino = folder->area == AREA_PROCESS ? PROCESS_INODE : inode_number_of(&real);
  entry.d_off = folder->listing_length + length;
  entry.d_reclen = length;
  entry.d_type = IFTODT(real.st_mode);
  strcpy(entry.d_name, real_entry->d_name);
  folder->listing = reallocate(folder->listing, entry.d_off);
  memcpy(folder->listing + folder->listing_length, &entry, length);
  folder->listing_length += length;
}

static long list_folder(struct disk_file *folder, int fd) {
  int real_fd = result_of(open(real_descriptor_path(fd), O_DIRECTORY));
  TRY(real_fd);
  char folder_path[PATH_MAX] = "";
  if (folder->area == AREA_HOST) read_descriptor_path(fd, folder_path);
  struct dirent **entries = NULL;
  int count = result_of(scandir(real_descriptor_path(fd), &entries, NULL, alphasort));
  folder->listing_length = 0;
  for (int i = 0; i < count; i += 1) {
    add_entry(folder, folder_path, real_fd, entries[i]);
    free(entries[i]);
  }
  free(entries);
  close(real_fd);
  return count;
}

/* The listing position is stored in the real descriptor, because lseek isn't intercepted. */
long on_getdents64(int fd, address_t buffer, unsigned capacity) {
  struct disk_file *folder = file_of_type(fd, &DISK_FILE);
  if (folder == NULL) return wrong_file(fd, ENOTDIR);
  size_t start = folder->listing == NULL ? 0 : INJECT(SYS_lseek, fd, 0, SEEK_CUR);
  if (start == 0) TRY(list_folder(folder, fd));
  char path[PATH_MAX];
  if (start == 0 && folder->area == AREA_HOST && read_descriptor_path(fd, path) == 0)
    reply_with(RECORD_READS, 1, path, strlen(path));
  if (start >= folder->listing_length) return 0;
  size_t end = 0;
  while (end < folder->listing_length) {
    size_t next = ((struct dirent *)(folder->listing + end))->d_off;
    if (next > start + capacity) break;
    end = next;
  }
  if (end <= start) return -EINVAL;
  TRY(write_memory(buffer, folder->listing + start, end - start));
  TRY(INJECT(SYS_lseek, fd, end, SEEK_SET));
  return end - start;
}
