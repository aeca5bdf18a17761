/* Read and write calls. They either copy bytes to or from an emulated file, or go to the real disk. */
#pragma once

#include "core/supervisor.h"

long on_read(int fd, address_t buffer, size_t length);
long on_readv(int fd, address_t parts, int count);
long on_recvfrom(int fd, address_t buffer, size_t length, int flags, address_t sender, address_t sender_length);
long on_recvmsg(int fd, address_t message, int flags);
long on_write(int fd, address_t buffer, size_t length);
long on_writev(int fd, address_t parts, int count);
long on_pwrite64(int fd, address_t buffer, size_t length, off_t offset);
long on_pwritev(int fd, address_t parts, int count, off_t offset);
long on_sendto(int fd, address_t buffer, size_t length, int flags, address_t target, unsigned target_length);
long on_sendmsg(int fd, address_t message, int flags);
long on_recvmmsg(int fd, address_t messages, unsigned count, int flags, address_t timeout);
long on_sendmmsg(int fd, address_t messages, unsigned count, int flags);
long on_sendfile(int fd, int source, address_t offset, size_t length);
