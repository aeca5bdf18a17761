/*
 * Signals, masks and handlers are all real. A stopped thread only receives a signal on its next turn. Stop signals
 * aren't supported, and signals can't be sent outside the server.
 */
#pragma once

#include "tasks/threads.h"

/* `sender` is a process id, or 0 for barksim. */
long signal_process(struct process *process, int signal, int sender);
long signal_thread(struct thread *thread, int signal);

/* Sends a signal with a value. With a `thread_id` of 0, any thread in the process may receive it. */
void queue_signal(struct process *process, int thread_id, const siginfo_t *info);

/* Records that a signal is pending for a process. */
void note_signal(struct process *process, int signal, int sender);

/* Hides the real sender of the signal that stopped the current thread. Returns the signal to deliver, or 0. */
int prepare_delivery(int signal);

/* If a signal interrupts a call that is about to park, returns the call's result. Otherwise returns PARK. */
long interrupt_call(void);

/* Reads the signal mask that applies during the current call. The address may be null. */
long read_call_mask(address_t mask);

long on_kill(int id, int signal);
long on_tkill(int id, int signal);
long on_tgkill(int process_id, int id, int signal);
long on_rt_sigsuspend(address_t mask);
long on_rt_sigtimedwait(address_t set, address_t info, address_t timeout);
long on_signalfd4(int fd, address_t set, size_t set_length, int flags);
