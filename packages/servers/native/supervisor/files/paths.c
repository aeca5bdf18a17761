#include "files/paths.h"

#include <dirent.h>
#include <search.h>

#include "core/tracee.h"
#include "disk/disk.h"
#include "tasks/scheduler.h"

enum { MAX_LINKS = 40 };

struct mount {
  const char *path;
  enum area area;
  struct mount *next;
};

/* The first match wins. Paths in AREA_INVENTED don't exist unless core/machine.c creates them. */
static const struct mount MOUNTS[] = {
  {"/data", AREA_DATA},
  {"/tmp", AREA_TEMPORARY},
  {"/var/tmp", AREA_TEMPORARY},
  {"/dev/shm", AREA_TEMPORARY},
  {"/dev/null", AREA_DEVICE},
  {"/dev/zero", AREA_DEVICE},
  /* Tests write to this device to simulate a full disk. */
  {"/dev/full", AREA_DEVICE},
  {"/dev/random", AREA_RANDOM},
  {"/dev/urandom", AREA_RANDOM},
  {"/dev", AREA_INVENTED},
  {"/proc/self/cwd", AREA_PROCESS},
  {"/proc/self/exe", AREA_PROCESS},
  {"/proc/self/fd", AREA_PROCESS},
  {"/proc", AREA_INVENTED},
  {"/sys", AREA_INVENTED},
  {"/run", AREA_INVENTED},
  {"/etc/gai.conf", AREA_INVENTED},
  {"/etc/group", AREA_INVENTED},
  {"/etc/host.conf", AREA_INVENTED},
  {"/etc/hostname", AREA_INVENTED},
  {"/etc/hosts", AREA_INVENTED},
  {"/etc/localtime", AREA_INVENTED},
  {"/etc/machine-id", AREA_INVENTED},
  {"/etc/nsswitch.conf", AREA_INVENTED},
  {"/etc/passwd", AREA_INVENTED},
  {"/etc/resolv.conf", AREA_INVENTED},
  {"", AREA_HOST},
};

char real_directory[PATH_MAX];

/* The real folders that MOUNTS would hide, but that the command needs. */
static struct mount *exposed;

/* Search trees of the paths passed to `--hide` and `--show`. */
static void *hidden_paths;
static void *shown_paths;

/* ---- Areas ---- */

/* Returns the part of the path after `folder`, or NULL if the path is outside that folder. */
static const char *inside(const char *folder, const char *text) {
  size_t length = strlen(folder);
  return strncmp(text, folder, length) == 0 && (text[length] == '/' || text[length] == 0) ? text + length : NULL;
}

static const struct mount *mount_of(const char *virtual) {
  FOR_EACH(mount, exposed)
    if (inside(mount->path, virtual) != NULL) return mount;
  const struct mount *mount = MOUNTS;
  while (mount->area != AREA_HOST && inside(mount->path, virtual) == NULL) mount += 1;
  return mount;
}

/* For a real file /tmp/a/b, keeps /tmp/a visible. */
static void expose(const char *text) {
  const struct mount *hiding = mount_of(text);
  const char *rest = inside(hiding->path, text);
  if (hiding->area == AREA_HOST || strlen(rest) < 2 || access(text, F_OK) < 0) return;
  struct mount *mount = allocate(sizeof *mount);
  *mount = (struct mount){strndup(text, strchrnul(rest + 1, '/') - text), AREA_HOST};
  APPEND(exposed, mount);
}

/*
 * Exposes the files in an argument, which may list several, as in a class path or a shell command. A folder in such a
 * list may be meant for output, so it is only exposed if a wildcard follows it.
 */
static void expose_paths_in(const char *argument) {
  if (mount_of(argument)->area == AREA_TEMPORARY) expose(argument);
  char *copy = strdup(argument);
  for (char *rest = copy, *part; (part = strsep(&rest, " :")) != NULL;) {
    struct stat status;
    char *wildcard = strchr(part, '*');
    if (wildcard != NULL) *wildcard = 0;
    bool is_input = wildcard != NULL || (stat(part, &status) == 0 && S_ISREG(status.st_mode));
    if (is_input && mount_of(part)->area == AREA_TEMPORARY) expose(part);
  }
  free(copy);
}

bool set_up_paths(const char *directory, char **command) {
  char program[PATH_MAX];
  if (realpath(command[0], program) != NULL) expose(program);
  expose(command[0]);
  for (char **argument = command + 1; *argument != NULL; argument += 1) expose_paths_in(*argument);
  return realpath(directory, real_directory) != NULL;
}

static int compare_paths(const void *left, const void *right) { return strcmp(left, right); }

void hide_path(const char *real) { tsearch(real, &hidden_paths, compare_paths); }

void show_path(const char *real) { tsearch(real, &shown_paths, compare_paths); }

/* The default rule must match HIDDEN_SETTINGS in the `processes` package. A test compares the two. */
bool is_hidden(const char *virtual, mode_t mode) {
  static const char *const TEMPLATES[] = {".env.example", ".env.sample", ".env.template"};
  if (tfind(virtual, &hidden_paths, compare_paths) != NULL) return true;
  if (tfind(virtual, &shown_paths, compare_paths) != NULL) return false;
  const char *name = strrchr(virtual, '/');
  if (name == NULL || S_ISDIR(mode) || strstr(virtual, "/node_modules/") != NULL) return false;
  name += 1;
  for (size_t i = 0; i < sizeof TEMPLATES / sizeof *TEMPLATES; i += 1)
    if (strcmp(name, TEMPLATES[i]) == 0) return false;
  return strcmp(name, ".env") == 0 || strncmp(name, ".env.", 5) == 0 || strcmp(name, ".envrc") == 0 ||
         strcmp(name, ".npmrc") == 0;
}

bool is_writable(enum area area) { return area == AREA_DATA || area == AREA_TEMPORARY; }

const char *real_process_path(const char *name) {
  static char real[2 * PATH_MAX];
  snprintf(real, sizeof real, "/proc/%d/%s", current->process->pid, name);
  return real;
}

const char *real_descriptor_path(int fd) {
  static char real[64];
  if (fd == AT_FDCWD) return real_process_path("cwd");
  snprintf(real, sizeof real, "/proc/%d/fd/%d", current->process->pid, fd);
  return real;
}

const char *real_machine_path(const char *virtual) {
  static char real[3 * PATH_MAX];
  stpcpy(stpcpy(stpcpy(real, real_directory), "/machine"), virtual);
  return real;
}

/* Concatenates two strings into `target`. `second` may point into `target`. */
static long join(char target[PATH_MAX], const char *first, const char *second) {
  size_t first_length = strlen(first), second_length = strlen(second);
  if (first_length + second_length >= PATH_MAX) return -ENAMETOOLONG;
  memmove(target + first_length, second, second_length + 1);
  memcpy(target, first, first_length);
  return 0;
}

static long make_real(struct path *path) {
  const struct mount *mount = mount_of(path->virtual);
  path->area = mount->area;
  path->is_mount = strcmp(mount->path, path->virtual) == 0;
  switch (path->area) {
    case AREA_DATA: return join(path->real, real_directory, path->virtual);
    case AREA_TEMPORARY:
    case AREA_INVENTED: return join(path->real, real_machine_path(""), path->virtual);
    case AREA_PROCESS: return join(path->real, real_process_path(""), inside("/proc/self", path->virtual));
    default: return join(path->real, path->virtual[0] == 0 ? "/" : "", path->virtual);
  }
}

void make_virtual(char text[PATH_MAX]) {
  const char *rest;
  if ((rest = inside(real_machine_path(""), text)) != NULL) join(text, "", rest);
  else if ((rest = inside(real_directory, text)) != NULL) join(text, "", rest);
  else if ((rest = inside("/proc", text)) != NULL && *rest != 0) join(text, "/proc/self", strchrnul(rest + 1, '/'));
}

address_t lend_path(const struct path *path) { return lend(path->real, strlen(path->real) + 1); }

/* ---- Lookups ---- */

static long read_real_link(const char *real, char target[PATH_MAX]) {
  long length = result_of(readlink(real, target, PATH_MAX - 1));
  TRY(length);
  target[length] = 0;
  return 0;
}

long read_link(const struct path *path, char target[PATH_MAX]) {
  if (path->file != NULL)
    return sprintf(target, "%s:[%lu]", S_ISSOCK(path->file->type->mode) ? "socket" : "pipe", path->file->inode);
  TRY(read_real_link(path->real, target));
  if (path->area == AREA_PROCESS) make_virtual(target);
  return 0;
}

/* The kernel appends this marker to a deleted file's path. That path is unsafe, since a symlink could have its name. */
static bool is_marked_as_removed(const char *text) {
  const char *last_word = strrchr(text, ' ');
  return last_word != NULL && strcmp(last_word, " (deleted)") == 0;
}

long read_descriptor_path(int fd, char text[PATH_MAX]) {
  if (fd != AT_FDCWD && file_of_type(fd, &DISK_FILE) == NULL) return wrong_file(fd, ENOTDIR);
  TRY(read_real_link(real_descriptor_path(fd), text));
  if (is_marked_as_removed(text)) return -ENOENT;
  make_virtual(text);
  return 0;
}

/* Fills in all fields from `virtual`. */
static long look_at(struct path *path) {
  const char *id = inside("/proc", path->virtual);
  if (id != NULL && *id != 0 && atoi(id + 1) == current->process->id) strcpy(path->virtual, "/proc/self");
  TRY(make_real(path));
  path->exists = lstat(path->real, &path->status) == 0;
  if (!path->exists && errno != ENOENT) return -errno;
  if (path->exists && path->area == AREA_HOST && is_hidden(path->virtual, path->status.st_mode)) path->exists = false;
  if (path->area == AREA_HOST && !(path->exists && S_ISDIR(path->status.st_mode)))
    reply_with(RECORD_READS, 0, path->real, strlen(path->real));
  const char *fd = path->exists && !path->is_mount ? inside("/proc/self/fd", path->virtual) : NULL;
  path->file = fd != NULL && file_of_type(atoi(fd + 1), &DISK_FILE) == NULL ? file_of(atoi(fd + 1)) : NULL;
  return 0;
}

static void go_up(struct path *path) {
  char *slash = strrchr(path->virtual, '/');
  if (slash != NULL) *slash = 0;
}

static long go_to(struct path *path, const char *part, size_t length) {
  if (strlen(path->virtual) + 1 + length >= PATH_MAX) return -ENAMETOOLONG;
  if (length == 2 && memcmp(part, "..", 2) == 0) go_up(path);
  else if (length > 1 || (length == 1 && part[0] != '.')) strncat(strcat(path->virtual, "/"), part, length);
  return look_at(path);
}

/* Resolves `text` one component at a time, starting from the folder in `path`. */
static long walk(struct path *path, const char *text, bool follows_last, int links_left) {
  if (text[0] == '/' || strcmp(path->virtual, "/") == 0) path->virtual[0] = 0;
  for (;;) {
    const char *part = text + strspn(text, "/");
    text = strchrnul(part, '/');
    bool is_last = text[strspn(text, "/")] == 0;
    TRY(go_to(path, part, text - part));
    if (!path->exists) return is_last ? 0 : -ENOENT;
    if (S_ISLNK(path->status.st_mode) && path->file == NULL && (*text != 0 || follows_last)) break;
    if (*text != 0 && !S_ISDIR(path->status.st_mode)) return -ENOTDIR;
    if (is_last) return 0;
  }
  char target[PATH_MAX], rest[PATH_MAX];
  if (links_left == 0) return -ELOOP;
  TRY(read_link(path, target));
  TRY(join(rest, target, text));
  go_up(path);
  return walk(path, rest, follows_last, links_left - 1);
}

static long resolve_descriptor(int fd, struct path *path) {
  if (file_of(fd) == NULL) return -EBADF;
  struct disk_file *file = file_of_type(fd, &DISK_FILE);
  path->virtual[0] = 0;
  strcpy(path->real, real_descriptor_path(fd));
  path->area = file == NULL ? AREA_PROCESS : file->area;
  path->file = file == NULL ? file_of(fd) : NULL;
  path->is_mount = false;
  path->exists = true;
  return file == NULL ? 0 : result_of(stat(path->real, &path->status));
}

long resolve_text(int directory_fd, const char *text, int flags, struct path *path) {
  if (text[0] == 0 && !(flags & AT_EMPTY_PATH)) return -ENOENT;
  if (text[0] == 0 && directory_fd != AT_FDCWD) return resolve_descriptor(directory_fd, path);
  if (trace != NULL) fprintf(trace, "path %s\n", text);
  if (text[0] != '/') TRY(read_descriptor_path(directory_fd, path->virtual));
  return walk(path, text, !(flags & AT_SYMLINK_NOFOLLOW), MAX_LINKS);
}

long resolve(int directory_fd, address_t name, int flags, struct path *path) {
  char text[PATH_MAX];
  text[0] = 0;
  if (name != 0 || !(flags & AT_EMPTY_PATH)) TRY(read_path(name, text));
  return resolve_text(directory_fd, text, flags, path);
}

long resolve_existing(int directory_fd, address_t name, int flags, struct path *path) {
  TRY(resolve(directory_fd, name, flags, path));
  return path->exists ? 0 : -ENOENT;
}

/* ---- Removing ---- */

static void remove_entry(int parent_fd, const char *name) {
  if (strcmp(name, ".") == 0 || strcmp(name, "..") == 0) return;
  if (unlinkat(parent_fd, name, 0) == 0 || errno == ENOENT) return;
  if (errno == EISDIR) fchmodat(parent_fd, name, 0700, 0);
  DIR *folder = fdopendir(openat(parent_fd, name, O_DIRECTORY | O_NOFOLLOW));
  if (folder == NULL) return;
  for (struct dirent *entry; (entry = readdir(folder)) != NULL;) remove_entry(dirfd(folder), entry->d_name);
  closedir(folder);
  unlinkat(parent_fd, name, AT_REMOVEDIR);
}

void remove_tree(const char *real) { remove_entry(AT_FDCWD, real); }
