#include "disk/lost-pages.h"

#include "disk/journal.h"

/* Sorted by offset, highest first. */
static struct lost_page {
  struct lost_page *next;
  struct dirty_file *file;
  off_t offset;
  /* What the disk has. Bytes past `saved_length` are zeros, because the saved file ends there. */
  char saved[PAGE_BYTES];
  off_t saved_length;
} *lost_pages;

static struct lost_page *find_or_add(struct dirty_file *file, off_t offset) {
  struct lost_page **link = &lost_pages;
  for (; *link != NULL && (*link)->offset >= offset; link = &(*link)->next)
    if ((*link)->file == file && (*link)->offset == offset) return *link;
  struct lost_page *page = allocate(sizeof *page);
  *page = (struct lost_page){.next = *link, .file = retain_dirty_file(file), .offset = offset};
  page->saved_length = pread(file->fd, page->saved, PAGE_BYTES, offset);
  require(page->saved_length >= 0, "read one of the server's files");
  return *link = page;
}

/* Undoes a write in the saved copy of each of its pages. Later truncations have removed the bytes from `limit` on. */
static void undo_in_pages(const struct change *write, off_t limit) {
  struct extent old = write->overwritten;
  off_t end = MIN(old.offset + write->length, limit);
  for (off_t at = old.offset, page_end; at < end; at = page_end) {
    struct lost_page *page = find_or_add(write->file, at - at % PAGE_BYTES);
    page_end = MIN(page->offset + PAGE_BYTES, end);
    for (off_t byte = at; byte < page_end; byte += 1)
      page->saved[byte - page->offset] = byte - old.offset < (off_t)old.length ? old.bytes[byte - old.offset] : 0;
    if (page_end > write->old_length) page->saved_length = MAX(0, write->old_length - page->offset);
  }
}

void lose_unsynced_writes(ino_t inode) {
  off_t limit = MAX_OFFSET;
  for (size_t i = change_count; i-- > 0;) {
    if (changes[i].inode != inode) continue;
    if (changes[i].kind == CHANGE_RESIZE) limit = MIN(limit, changes[i].length);
    if (changes[i].kind == CHANGE_WRITE) undo_in_pages(&changes[i], limit);
  }
  make_durable((struct sync_scope){.last_write = UINT64_MAX, .inode = inode});
}

static void forget(struct lost_page *page) {
  REMOVE(lost_pages, page);
  release_dirty_file(page->file);
  free(page);
}

void redirty_lost_pages(ino_t inode, off_t start, off_t end) {
  for (struct lost_page *page = lost_pages, *next; page != NULL; page = next) {
    next = page->next;
    if (page->file->inode != inode || page->offset >= end || page->offset + PAGE_BYTES <= start) continue;
    off_t length = MIN(PAGE_BYTES, lseek(page->file->fd, 0, SEEK_END) - page->offset);
    journal_store(own_descriptor_path(page->file->fd), inode, (struct extent){page->offset, length, page->saved});
    forget(page);
  }
}

static void evict(const struct lost_page *page) {
  int fd = open_despite_mode(own_descriptor_path(page->file->fd), O_WRONLY);
  require(fd >= 0, "open a file with lost pages");
  off_t cached_length = lseek(fd, 0, SEEK_END) - page->offset;
  /* If nothing later was saved, the file doesn't keep the length that the lost data gave it. */
  bool shrinks = cached_length <= PAGE_BYTES && page->saved_length < cached_length;
  off_t length = shrinks ? page->saved_length : MIN(cached_length, PAGE_BYTES);
  require(pwrite(fd, page->saved, length, page->offset) == length, "restore a lost page");
  if (shrinks) require(ftruncate(fd, page->offset + length) == 0, "restore a lost page");
  close(fd);
}

void evict_lost_pages(void) {
  for (; lost_pages != NULL; forget(lost_pages)) evict(lost_pages);
}
