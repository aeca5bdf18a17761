/** Events for a particular thread of a machine. The timers of the engine only say which node they are for. */
import type { Host, Micros, TimerId, Typed } from '@barksim/sim-core';
import { findCurrentGuest } from '../current-guest.ts';
import type { GuestMachine } from '../guest-machine.ts';
import type { Guest } from '../guest.ts';
import { fireTimer, type ProcessTimer } from '../life.ts';

/** The timer of a task. The type `ipc` stands for a message or a signal from another process or thread. */
export type TaskTimer = (ProcessTimer | { readonly type: 'ipc' }) & { readonly task: number };

interface Task {
  readonly guest: Guest;
  readonly type: string;
  /** 0 while it waits for the disk. */
  readonly timerId: TimerId;
  run(): void;
}

type Range = readonly [least: Micros, most: Micros];

/** Returns the time until a thread notices a message or a signal. The sender may have been busy before. */
export function wakeMicrosAfter(sender: Guest | null): Range {
  const leadMicros = sender?.clock.leadMicros ?? 0;
  return [leadMicros + 10, leadMicros + 500];
}

/** The types of tasks that wait for no particular time, and not for the disk. */
const CAN_RUN_EARLY: ReadonlySet<string> = new Set(['ipc', 'setImmediate', 'system-call']);

export class Tasks {
  readonly #machine: GuestMachine;
  readonly #pending = new Map<number, Task>();
  #lastTask = 0;

  constructor(machine: GuestMachine) {
    this.#machine = machine;
  }

  /** Gives a guest an event, after a delay from the seed. `body` calls `enter` to run code of the guest. */
  wake(guest: Guest, body: () => void, delay?: Range): void {
    this.schedule(guest, () => guest.handleInput(body), delay);
  }

  /** Like `wake`, but also runs while the guest is blocked. `run` starts an event by itself. */
  schedule(guest: Guest, run: () => void, [least, most] = wakeMicrosAfter(findCurrentGuest())): void {
    if (guest.isDead) return;
    this.#machine.use((host) =>
      this.#add(guest, { type: 'ipc' }, run, (timer) => host.after(host.random.int(least, most), timer)),
    );
  }

  /** Like `schedule`, for a timeout. Returns the id of the task. */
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

  /** Returns a function that runs the oldest task of a process before its time, or undefined if none can. */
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

  /** Returns the host for another guest than the main one. Its timers become tasks, and their ids are those of the tasks. */
  createHost(guest: Guest): Host {
    const machine = this.#machine;
    const add = (timer: Typed, start: (timer: Typed) => TimerId | void): number => {
      const life = machine.lives.find((each) => each.guest === guest)!;
      return this.#add(guest, timer, () => guest.handleEvent(() => fireTimer(life, timer as ProcessTimer)), start);
    };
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
