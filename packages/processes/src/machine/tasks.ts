/** Events for a particular thread of a machine. The timers of the engine only say which node they are for. */
import type { Host, Micros, TimerId, Typed } from '@barksim/sim-core';
import { fireTimer, type ProcessTimer } from '../guest/life.ts';
import type { Guest } from '../guest/guest.ts';
import type { Machine } from './machine.ts';

/** The timer of a task. The type `ipc` stands for a message or a signal from another process or thread. */
export type TaskTimer = (ProcessTimer | { readonly type: 'ipc' }) & { readonly task: number };

interface Task {
  readonly guest: Guest;
  readonly type: string;
  /** 0 while it waits for the disk. */
  readonly timerId: TimerId;
  run(): void;
}

/** The time until a thread notices a message or a signal. */
const WAKE_MICROS = [10, 500] as const;

export class Tasks {
  readonly #machine: Machine;
  readonly #pending = new Map<number, Task>();
  #lastTask = 0;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Gives a guest an event, after a delay from the seed. `body` calls `enter` to run code of the guest. */
  wake(guest: Guest, body: () => void, [least, most]: readonly [Micros, Micros] = WAKE_MICROS): void {
    if (guest.isDead) return;
    const run = (): void =>
      guest.handleEvent(() => {
        guest.busyLoops.reset();
        guest.timers.beginPoll();
        if (!guest.isDead) body();
      });
    this.#machine.use((host) =>
      this.#add(guest, { type: 'ipc' }, run, (timer) => host.after(host.random.int(least, most), timer)),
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

  #cancel(id: number): void {
    this.#machine.host.cancelTimer(this.#pending.get(id)?.timerId ?? 0);
    this.#pending.delete(id);
  }

  cancelAll(guest: Guest): void {
    for (const [id, task] of this.#pending) if (task.guest === guest) this.#cancel(id);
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
      cancelTimer: (id) => this.#cancel(id),
    };
    return new Proxy(timerFunctions as Host, {
      get(own, key) {
        const member: unknown = Reflect.get(Object.hasOwn(own, key) ? own : machine.host, key);
        return typeof member === 'function' ? member.bind(machine.host) : member;
      },
    });
  }
}
