/*
 * Maps the paths that the server sees to real ones. The supervisor follows `..` and symbolic links itself, so the
 * kernel never sees them. No thread runs between the lookup of a path and its use.
 */
#pragma once

#include "files/descriptors.h"

enum area {
  /* The real machine's files, read-only. */
  AREA_HOST,
  /* /data. */
  AREA_DATA,
  /* /tmp and the like. Each boot empties them. */
  AREA_TEMPORARY,
  /* The files created by core/machine.c, read-only. */
  AREA_INVENTED,
  /* The harmless parts of the real /proc/self. */
  AREA_PROCESS,
  /* /dev/null and the like. */
  AREA_DEVICE,
  AREA_RANDOM,
};

struct path {
  /* The path as the server sees it. The root is an empty string. */
  char virtual[PATH_MAX];
  char real[PATH_MAX];
  enum area area;
  /* Whether this is the root of its area. */
  bool is_mount;
  bool exists;
  /* The real file's status, if it exists. */
  struct stat status;
  /* The supervisor's file object behind a path such as /dev/stdout. */
  struct file *file;
};

/* The DIRECTORY argument from the command line. */
extern char real_directory[PATH_MAX];

/* Returns false if the directory does not exist. */
bool set_up_paths(const char *directory, char **command);

/* Resolves a path whose last component may not exist. Supports AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH. */
long resolve_text(int directory_fd, const char *text, int flags, struct path *path);
long resolve(int directory_fd, address_t name, int flags, struct path *path);
long resolve_existing(int directory_fd, address_t name, int flags, struct path *path);

/* Reads the target of a symbolic link, as the server sees it. */
long read_link(const struct path *path, char target[PATH_MAX]);

/* Reads the path of a descriptor or of AT_FDCWD, as the server sees it. */
long read_descriptor_path(int fd, char text[PATH_MAX]);

/* Turns a real path into the one that the server sees. */
void make_virtual(char text[PATH_MAX]);

/* These implement `--hide` and `--show` (see protocol.h). They don't copy the string. */
void hide_path(const char *real);
void show_path(const char *real);

/* Whether a host file, such as `.env`, is hidden from the server. */
bool is_hidden(const char *virtual, mode_t mode);

bool is_writable(enum area area);

/* Returns the address of the real path, for an injected call. */
address_t lend_path(const struct path *path);

/* These return real paths in static buffers. The first two refer to the current process. */
const char *real_process_path(const char *name);
const char *real_descriptor_path(int fd);
const char *real_machine_path(const char *virtual);

void remove_tree(const char *real);
