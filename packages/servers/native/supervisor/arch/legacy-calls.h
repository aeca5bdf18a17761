/* Legacy system calls that exist on x86-64 but not on arm64. Each delegates to its modern equivalent. */
#pragma once

#include "core/supervisor.h"

long on_open(address_t name, int flags, mode_t mode);
long on_creat(address_t name, mode_t mode);
long on_stat(address_t name, address_t status);
long on_lstat(address_t name, address_t status);
long on_access(address_t name, int mode);
long on_readlink(address_t name, address_t buffer, int size);
long on_mkdir(address_t name, mode_t mode);
long on_rmdir(address_t name);
long on_unlink(address_t name);
long on_rename(address_t from, address_t to);
long on_link(address_t from, address_t to);
long on_symlink(address_t target, address_t name);
long on_chmod(address_t name, mode_t mode);
long on_utime(address_t name);
long on_pipe(address_t fds);
long on_eventfd(unsigned value);
long on_epoll_create(void);
long on_pause(void);
long on_alarm(unsigned seconds);
long on_fork(void);
long on_vfork(void);
long on_getpgrp(void);
long on_epoll_wait(int fd, address_t events, int capacity, int millis);
long on_poll(address_t fds, unsigned count, int millis);
long on_select(int count, address_t readable, address_t writable, address_t urgent, address_t timeout);
long on_time(address_t result);
