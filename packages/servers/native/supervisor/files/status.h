/*
 * Reports file status without leaking details of the real file system. Timestamps are fixed, directories are sorted by
 * name, and inodes are numbered in the order that the server sees them.
 */
#pragma once

#include "core/supervisor.h"

void reset_inodes(void);
ino_t new_inode_number(void);
ino_t inode_number_of(const struct stat *real);

/* Assigns a fresh number to a new file, whether or not the real file system reused an inode. */
void renumber_inode(const struct stat *real);

long on_newfstatat(int directory_fd, address_t name, address_t status, int flags);
long on_fstat(int fd, address_t status);
long on_statfs(address_t name, address_t status);
long on_fstatfs(int fd, address_t status);
long on_getdents64(int fd, address_t buffer, unsigned capacity);
