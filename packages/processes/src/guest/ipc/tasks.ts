/**
 * Schedules tasks, which are callbacks that run in a specific simulated thread. The engine's timers belong to a whole
 * node, so this remembers which thread each timer is for.
 */
import type { Host, Micros, TimerId, Typed } from '@barksim/sim-core';
import { findCurrentGuest } from '../current-guest.ts';
import type { GuestMachine } from '../guest-machine.ts';
import type { Guest } from '../guest.ts';
import { fireTimer, type ProcessTimer } from '../process-timer.ts';

/** The engine timer that triggers a task. The `ipc` type is for messages and signals from other threads. */
export type TaskTimer = (ProcessTimer | { readonly type: 'ipc' }) & { readonly task: number };

interface Task {
  readonly guest: Guest;
  readonly type: string;
  /** The id of the task's engine timer, or 0 if the task is waiting for a disk sync instead. */
  readonly timerId: TimerId;
  run(): void;
}

type Range = readonly [min: Micros, max: Micros];

/**
 * Returns the range of delays before a thread notices a message or signal. If the sender's clock has run ahead of the
 * node's, for example in a busy loop, the difference is added.
 */
export function wakeMicrosAfter(sender: Guest | null): Range {
  const leadMicros = sender?.clock.leadMicros ?? 0;
  return [leadMicros + 10, leadMicros + 500];
}

/** The task types that aren't waiting for a specific time or for the disk. */
const CAN_RUN_EARLY: ReadonlySet<string> = new Set(['ipc', 'setImmediate', 'system-call']);

export class Tasks {
  readonly #machine: GuestMachine;
  readonly #pending = new Map<number, Task>();
  #lastTask = 0;

  constructor(machine: GuestMachine) {
    this.#machine = machine;
  }

  /** Schedules an event for a thread after a random delay. `body` must call `guest.enter` to run program code. */
  wake(guest: Guest, body: () => void, delay?: Range): void {
    this.schedule(guest, () => guest.handleInput(body), delay);
  }

  /** Calls `run` after a random delay. Unlike `wake`, it bypasses the thread's event loop, which may be blocked. */
  schedule(guest: Guest, run: () => void, [min, max] = wakeMicrosAfter(findCurrentGuest())): void {
    if (guest.isDead) return;
    this.#machine.use((host) =>
      this.#add(guest, { type: 'ipc' }, run, (timer) => host.after(host.random.int(min, max), timer)),
    );
  }

  /** Like `schedule`, but with a fixed delay. Returns the task id. */
  after(guest: Guest, delayMicros: Micros, run: () => void): number {
    return guest.use(() =>
      this.#add(guest, { type: 'setTimeout' }, run, (timer) => this.#machine.host.after(delayMicros, timer)),
    );
  }

  #add(guest: Guest, timer: Typed, run: () => void, start: (timer: Typed) => TimerId | void): number {
    this.#lastTask += 1;
    const task = this.#lastTask;
    const timerId = start({ ...timer, task } as Typed) ?? 0;
    this.#pending.set(task, { guest, type: timer.type, timerId, run });
    return task;
  }

  run(id: number): void {
    const task = this.#pending.get(id);
    this.#pending.delete(id);
    task?.run();
  }

  /** Finds a process's oldest task that isn't waiting for a timer or the disk. Returns a function that runs it now. */
  findEarly(mainThread: Guest): (() => void) | undefined {
    for (const [id, { guest, type, run }] of this.#pending) {
      if (guest.mainThread !== mainThread || guest.isRunning || !CAN_RUN_EARLY.has(type)) continue;
      return () => {
        this.cancel(id);
        run();
      };
    }
    return undefined;
  }

  cancel(id: number): void {
    this.#machine.use((host) => host.cancelTimer(this.#pending.get(id)?.timerId ?? 0));
    this.#pending.delete(id);
  }

  cancelAll(guest: Guest): void {
    for (const [id, task] of this.#pending) if (task.guest === guest) this.cancel(id);
  }

  /** Returns the `Host` for an additional process or thread. Timers set through it fire in that thread. */
  createHost(guest: Guest): Host {
    const machine = this.#machine;
    const add = (timer: Typed, start: (timer: Typed) => TimerId | void): number =>
      this.#add(guest, timer, () => guest.handleEvent(() => fireTimer(guest, timer as ProcessTimer)), start);
    const timerFunctions: Partial<Host> = {
      after: (delay, timer) => add(timer, (tagged) => machine.host.after(delay, tagged)),
      whenDurable: (timer) => void add(timer, (tagged) => machine.host.whenDurable(tagged)),
      resetTimer: (id, delay) => machine.host.resetTimer(this.#pending.get(id)?.timerId ?? 0, delay),
      cancelTimer: (id) => this.cancel(id),
    };
    return new Proxy(timerFunctions as Host, {
      get(own, key) {
        const member: unknown = Reflect.get(Object.hasOwn(own, key) ? own : machine.host, key);
        return typeof member === 'function' ? member.bind(machine.host) : member;
      },
    });
  }
}
