/** Tracks a process's pending disk syncs. Until they finish, checks don't see changes to its `expose` values. */
import type { Typed } from '@barksim/sim-core';
import type { Guest } from './guest.ts';

/** Fires once the writes that the process is waiting for are durable. */
export interface DurabilityTimer extends Typed {
  readonly type: 'durable';
  readonly wait: number;
}

export class GuestSyncs {
  readonly #guest: Guest;
  readonly #waits = new Map<number, () => void>();
  #lastWait = 0;
  /** The number of blocking syncs, such as `fsyncSync` calls, in progress. */
  #synchronousSyncs = 0;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get keepsRunning(): boolean {
    return this.#waits.size > 0;
  }

  /** Whether a real program would still be blocked in a call such as `fsyncSync`. */
  get isBlocked(): boolean {
    return this.#synchronousSyncs > 0;
  }

  /** Calls back once all writes that the page cache has handed to the disk are durable. */
  whenDurable(callback: () => void): void {
    this.#lastWait += 1;
    this.#waits.set(this.#lastWait, callback);
    const timer: DurabilityTimer = { type: 'durable', wait: this.#lastWait };
    this.#guest.use((host) => host.whenDurable(timer));
  }

  onDurable(wait: number): void {
    const callback = this.#waits.get(wait);
    this.#waits.delete(wait);
    if (callback !== undefined) this.#guest.enter(callback);
  }

  /**
   * Acts as if the program had waited for `whenDurable`. Until the sync ends, no message is sent, checks don't see new
   * `expose()` values, and no later write becomes durable.
   */
  blockUntilDurable(): void {
    const { exposedQueue } = this.#guest.machine;
    const sync = exposedQueue.beginSync();
    this.#synchronousSyncs += 1;
    this.whenDurable(() => {
      this.#synchronousSyncs -= 1;
      exposedQueue.endSync(sync);
    });
    this.#guest.use(({ disk }) => disk.barrier());
  }
}

type Values = Readonly<Record<string, unknown>>;

/**
 * Hides new `expose()` values from checks during blocking syncs. A simulated process keeps running after `fsyncSync`,
 * so it reaches states that a real process wouldn't be in yet.
 *
 * If an event sends a message, the values exposed in that event become visible by the time the message leaves.
 * Otherwise, a check could see a receiver that is ahead of the sender.
 */
export class ExposedQueue {
  /** Snapshots of the `expose` values, each with the number of the sync that must finish before checks can see it. */
  readonly #waiting: { readonly sync: number; readonly values: Values }[] = [];
  #lastStarted = 0;
  #lastEnded = 0;
  /** The last sync that started before this event's first message. */
  #lastBeforeSend: number | undefined = undefined;

  beginEvent(): void {
    this.#lastBeforeSend = undefined;
  }

  /** Starts a sync and returns its sequence number. */
  beginSync(): number {
    this.#lastStarted += 1;
    return this.#lastStarted;
  }

  endSync(sync: number): void {
    this.#lastEnded = Math.max(this.#lastEnded, sync);
  }

  endAllSyncs(): void {
    this.#lastEnded = this.#lastStarted;
  }

  noteSend(): void {
    this.#lastBeforeSend ??= this.#lastStarted;
  }

  add(values: Values): void {
    this.#waiting.push({ sync: this.#lastBeforeSend ?? this.#lastStarted, values });
  }

  /** Lets checks see the `expose()` values whose sync has finished, or all of them if the process has exited. */
  publish(state: { exposed: Values }, hasExited: boolean): void {
    const waiting = this.#waiting;
    while (waiting.length > 0 && (hasExited || waiting[0]!.sync <= this.#lastEnded))
      state.exposed = { ...state.exposed, ...waiting.shift()!.values };
  }
}
