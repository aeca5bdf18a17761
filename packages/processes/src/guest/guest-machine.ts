/** A machine as seen by its processes and threads. The machine dispatches its node's events to them. */
import type { Host, Micros } from '@barksim/sim-core';
import type { ExposedQueue } from './guest-syncs.ts';
import type { GuestOptions } from './guest-options.ts';
import type { Guest } from './guest.ts';
import type { Tasks } from './ipc/tasks.ts';

export interface GuestMachine {
  /** The node's interface to the engine. Don't cache it, because a fault that crashes the node mid-event swaps it. */
  readonly host: Host;
  /** Every thread of every process, in the order they started. */
  readonly guests: readonly Guest[];
  readonly main: Guest;
  readonly tasks: Tasks;
  readonly exposedQueue: ExposedQueue;
  /** Whether a program has opened a port. */
  hasListened: boolean;
  /** The number of datagrams and TCP data segments received. */
  readonly inputCount: number;
  /** Whether any program has read the date, and which time zones programs have passed to `Intl`. */
  readonly dates: { areRead: boolean; readonly namedZones: Set<string> };
  /** When a deploy sent SIGTERM to the main process. */
  readonly stopMicros: Micros | undefined;
  /** Adds a process, or a worker thread if `mainThread` is given. Doesn't run any code yet. */
  add(options: GuestOptions, mainThread?: Guest): Guest;
  choosePid(): number;
  /** Starts a process's program. Call it inside `Guest.enter`. `prepare` runs first, and can use built-in modules. */
  runProgram(guest: Guest, prepare: () => void): void;
  /** Calls the engine through the node's `Host`. If the call throws, all of the machine's processes are terminated. */
  use<Result>(call: (host: Host) => Result, host?: Host): Result;
}
