/* Implements epoll. Files are reported in the order they were added. */
#pragma once

#include "files/descriptors.h"

void remove_from_epoll_sets(const struct file *file);

long on_epoll_create1(int flags);
long on_epoll_ctl(int set_fd, int operation, int fd, address_t event);
long on_epoll_pwait(int fd, address_t events, int capacity, int millis, address_t mask);
long on_epoll_pwait2(int fd, address_t events, int capacity, address_t timeout, address_t mask);
