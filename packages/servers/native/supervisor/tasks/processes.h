/* System calls that start, end and identify threads and processes. Ids are assigned in start order. */
#pragma once

#include "core/supervisor.h"

long on_clone(unsigned long flags, address_t stack, address_t parent_tid);
long on_exit_thread(int code);
long on_exit_group(int code);
long on_wait4(int id, address_t status, int options, address_t usage);
long on_waitid(int type, int id, address_t info, int options, address_t usage);
long on_set_tid_address(address_t address);
long on_getpid(void);
long on_gettid(void);
long on_getppid(void);
long on_getpgid(int id);
long on_setpgid(int id, int group_id);
long on_getsid(int id);
long on_setsid(void);
long on_prctl(int option);
