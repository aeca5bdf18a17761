/* System calls that take a path. The supervisor runs most of them itself, which saves a ptrace stop. */
#pragma once

#include "files/paths.h"

long create_socket_file(struct path *path);

long on_openat(int directory_fd, address_t name, int flags, mode_t mode);
long on_memfd_create(address_t name, int flags);
long on_mkdirat(int directory_fd, address_t name, mode_t mode);
long on_symlinkat(address_t target, int directory_fd, address_t name);
long on_linkat(int from_fd, address_t from_name, int to_fd, address_t to_name, int flags);
long on_unlinkat(int directory_fd, address_t name, int flags);
long on_renameat(int from_fd, address_t from_name, int to_fd, address_t to_name);
long on_renameat2(int from_fd, address_t from_name, int to_fd, address_t to_name, int flags);
long on_truncate(address_t name, off_t length);
long on_fchmod(int fd, mode_t mode);
long on_fchmodat(int directory_fd, address_t name, mode_t mode);
long on_utimensat(int directory_fd, address_t name, address_t times, int flags);
long on_faccessat(int directory_fd, address_t name, int mode);
long on_faccessat2(int directory_fd, address_t name, int mode, int flags);
long on_readlinkat(int directory_fd, address_t name, address_t buffer, int capacity);
long on_chdir(address_t name);
long on_getcwd(address_t buffer, size_t capacity);
long on_umask(mode_t mask);
