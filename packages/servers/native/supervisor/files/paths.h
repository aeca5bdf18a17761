/*
 * Maps the paths that the server sees to real ones. The supervisor follows `..` and symbolic links itself, so the
 * kernel only gets paths without them. No thread runs between the lookup of a path and its use.
 */
#pragma once

#include "files/descriptors.h"

enum area {
  /* The files of the real machine, read-only. */
  AREA_HOST,
  /* /data. */
  AREA_DATA,
  /* /tmp and the like. Each boot empties them. */
  AREA_TEMPORARY,
  /* The files of core/machine.c, read-only. */
  AREA_INVENTED,
  /* The harmless parts of the real /proc/self. */
  AREA_PROCESS,
  /* /dev/null and the like. */
  AREA_DEVICE,
  AREA_RANDOM,
};

struct path {
  /* As the server sees it. The root is empty. */
  char virtual[PATH_MAX];
  char real[PATH_MAX];
  enum area area;
  /* It is the top of its area. */
  bool is_mount;
  bool exists;
  /* The real status, if it exists. */
  struct stat status;
  /* The file of the supervisor that a path such as /dev/stdout stands for. */
  struct file *file;
};

/* The DIRECTORY of the command line. */
extern char real_directory[PATH_MAX];

/* Returns false if the directory does not exist. */
bool set_up_paths(const char *directory, char **command);

/* Looks up a path whose last part need not exist. Of the flags, AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH count. */
long resolve_text(int directory_fd, const char *text, int flags, struct path *path);
long resolve(int directory_fd, address_t name, int flags, struct path *path);
long resolve_existing(int directory_fd, address_t name, int flags, struct path *path);

/* Reads the target of a symbolic link, as the server sees it. */
long read_link(const struct path *path, char target[PATH_MAX]);

/* Reads the path of a descriptor or of AT_FDCWD, as the server sees it. */
long read_descriptor_path(int fd, char text[PATH_MAX]);

/* Turns a real path into the one that the server sees. */
void make_virtual(char text[PATH_MAX]);

/* The options `--hide` and `--show` of protocol.h. They keep the pointer. */
void hide_path(const char *real);
void show_path(const char *real);

/* Whether a file of the real machine does not exist for the server, such as `.env`. */
bool is_hidden(const char *virtual, mode_t mode);

bool is_writable(enum area area);

/* Returns the address of the real path, for an injected call. */
address_t lend_path(const struct path *path);

/* These return real paths, each in a buffer that its next use overwrites. The first two are for the current process. */
const char *real_process_path(const char *name);
const char *real_descriptor_path(int fd);
const char *real_machine_path(const char *virtual);

void remove_tree(const char *real);
