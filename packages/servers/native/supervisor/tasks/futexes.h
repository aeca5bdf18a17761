/* Futexes. One that processes share must have the same address in each of them, as it has after a fork. */
#pragma once

#include "tasks/threads.h"

/* Wakes the threads that wait for the end of the current one. */
void wake_joiners(void);

/*
 * These mark the robust mutexes that a thread, or a process, holds before its end. The kernel cannot, because it knows
 * other ids. A process that calls exec, or dies of another signal than SIGKILL, keeps its mutexes locked.
 */
void abandon_mutexes(struct thread *owner);
void abandon_all_mutexes(const struct process *process);

long on_futex(address_t address, int operation, int value, address_t timeout, address_t target, int third_value);
