#include "disk/mapped-files.h"

#include <sys/mman.h>

#include "disk/journal.h"
#include "disk/lost-pages.h"

enum { BLOCK_BYTES = 64 * PAGE_BYTES };

static struct mapped_file {
  struct mapped_file *next;
  ino_t inode;
  int fd;
  /* A copy of the contents as last journaled. Bytes past its end count as zeros. */
  int copy_fd;
} *mapped_files;

typedef void page_visitor_t(const struct mapped_file *file, struct extent old_page);

static struct mapped_file *find_mapped_file(ino_t inode) {
  FOR_EACH(file, mapped_files)
    if (file->inode == inode) return file;
  return NULL;
}

static void update_block(const struct mapped_file *file, off_t offset, size_t limit, page_visitor_t *on_change) {
  static char now[BLOCK_BYTES], known[BLOCK_BYTES];
  ssize_t length = pread(file->fd, now, limit, offset), known_length = pread(file->copy_fd, known, limit, offset);
  require(length >= 0 && known_length >= 0, "read a mapped file");
  memset(known + known_length, 0, MAX(0, length - known_length));
  for (ssize_t at = 0; at < length; at += PAGE_BYTES) {
    ssize_t count = MIN(PAGE_BYTES, length - at);
    if (memcmp(now + at, known + at, count) == 0) continue;
    if (on_change != NULL) on_change(file, (struct extent){offset + at, count, known + at});
    require(pwrite(file->copy_fd, now + at, count, offset + at) == count, "copy a mapped file");
  }
}

/* Updates the copy in whole pages. Skips holes in longer ranges, because databases map large sparse files. */
static void update_copy(const struct mapped_file *file, off_t start, off_t end, page_visitor_t *on_change) {
  for (off_t offset = start - start % PAGE_BYTES; offset < end; offset += BLOCK_BYTES) {
    off_t data = end - offset <= PAGE_BYTES ? offset : lseek(file->fd, offset, SEEK_DATA);
    if (data < 0 || data >= end) return;
    offset = data - data % PAGE_BYTES;
    update_block(file, offset, roundup(MIN(BLOCK_BYTES, end - offset), PAGE_BYTES), on_change);
  }
}

static void release(struct mapped_file *file) {
  REMOVE(mapped_files, file);
  close(file->fd);
  close(file->copy_fd);
  free(file);
}

/* Stops watching files with no links left. The journal holds a link until a removal is durable, so these are gone. */
static void release_removed_files(void) {
  struct stat status;
  for (struct mapped_file *file = mapped_files, *next; file != NULL; file = next) {
    next = file->next;
    if (fstat(file->fd, &status) == 0 && status.st_nlink == 0) release(file);
  }
}

void watch_mapped_file(const char *real, ino_t inode) {
  if (find_mapped_file(inode) != NULL) return;
  release_removed_files();
  struct mapped_file *file = allocate(sizeof *file);
  *file = (struct mapped_file){NULL, inode, open_despite_mode(real, O_RDONLY), memfd_create("copy", MFD_CLOEXEC)};
  require(file->fd >= 0 && file->copy_fd >= 0, "keep a mapped file open");
  APPEND(mapped_files, file);
  update_copy(file, 0, MAX_OFFSET, NULL);
}

static void journal_page(const struct mapped_file *file, struct extent old_page) {
  redirty_lost_pages(file->inode, old_page.offset, old_page.offset + old_page.length);
  journal_store(own_descriptor_path(file->fd), file->inode, old_page);
}

void collect_stores(ino_t inode, off_t start, off_t end) {
  FOR_EACH(file, mapped_files)
    if (inode == 0 || inode == file->inode) update_copy(file, start, end, journal_page);
}

void copy_written(ino_t inode, off_t start, off_t end) {
  struct mapped_file *file = find_mapped_file(inode);
  if (file != NULL) update_copy(file, start, end, NULL);
}

void copy_length(ino_t inode, off_t length) {
  struct mapped_file *file = find_mapped_file(inode);
  if (file != NULL) require(ftruncate(file->copy_fd, length) == 0, "copy a mapped file");
}

void release_mapped_files(void) {
  collect_stores(0, 0, MAX_OFFSET);
  while (mapped_files != NULL) release(mapped_files);
}
