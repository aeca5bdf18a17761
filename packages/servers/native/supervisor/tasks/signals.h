/*
 * Signals are real, and so are their masks and handlers. A stopped thread takes a signal only in its next turn.
 * Signals cannot stop a process, and none leaves the server.
 */
#pragma once

#include "tasks/threads.h"

/* `sender` is the id of a process, or 0 for barksim. */
long signal_process(struct process *process, int signal, int sender);
long signal_thread(struct thread *thread, int signal);

/* Sends a signal with a value. With a `thread_id` of 0, any thread of the process may take it. */
void queue_signal(struct process *process, int thread_id, const siginfo_t *info);

/* Takes note of a signal that has become pending for a process. */
void note_signal(struct process *process, int signal, int sender);

/* Hides the real sender of the signal at which the current thread has stopped. Returns the signal to deliver, or 0. */
int prepare_delivery(int signal);

/* Returns the result of a call that is about to park, if a signal interrupts it. Otherwise returns PARK. */
long interrupt_call(void);

/* Reads the mask that holds during the current call. The address may be null. */
long read_call_mask(address_t mask);

long on_kill(int id, int signal);
long on_tkill(int id, int signal);
long on_tgkill(int process_id, int id, int signal);
long on_rt_sigsuspend(address_t mask);
long on_rt_sigtimedwait(address_t set, address_t info, address_t timeout);
long on_signalfd4(int fd, address_t set, size_t set_length, int flags);
