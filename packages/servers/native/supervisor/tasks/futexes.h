/* Implements futexes. A shared futex must have the same address in every process, as it does after a fork. */
#pragma once

#include "tasks/threads.h"

/* Wakes the threads that are waiting for the current thread to exit. */
void wake_joiners(void);

/*
 * These mark the robust mutexes held by an exiting thread or process as abandoned. The kernel can't do this, because
 * the mutexes contain our virtual thread ids.
 */
void abandon_mutexes(struct thread *owner);
void abandon_all_mutexes(const struct process *process);

long on_futex(address_t address, int operation, int value, address_t timeout, address_t target, int third_value);
