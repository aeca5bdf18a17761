/* Implements eventfd and timerfd, which both wrap a counter. */
#pragma once

#include "core/supervisor.h"

long on_eventfd2(unsigned value, int flags);
long on_timerfd_create(int clock, int flags);
long on_timerfd_gettime(int fd, address_t setting);
long on_timerfd_settime(int fd, int flags, address_t setting, address_t old_setting);
