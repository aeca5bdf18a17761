/** Tracks a process's pending disk syncs. Until they finish, checks don't see changes to its `expose` values. */
import type { DiskError, Typed } from '@barksim/sim-core';
import { fileError } from '../errors/system-error.ts';
import type { Guest } from './guest.ts';

/** Fires once the writes that the process is waiting for are durable. */
export interface DurabilityTimer extends Typed {
  readonly type: 'durable';
  readonly wait: number;
}

export class GuestSyncs {
  readonly #guest: Guest;
  readonly #waits = new Map<number, (error?: DiskError) => void>();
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

  /** Calls back once all earlier writes are durable, or with an error if their sync fails. */
  whenDurable(callback: (error?: DiskError) => void): void {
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

  onSyncFailed(error: DiskError): void {
    const callbacks = [...this.#waits.values()];
    this.#waits.clear();
    for (const callback of callbacks) this.#guest.enter(() => callback(error));
  }

  /**
   * Acts as if the program had waited until all earlier writes are durable. Until then, no message is sent, checks
   * don't see new `expose()` values, and no later write becomes durable. If the sync fails, the program gets the error
   * too late to catch it.
   */
  syncWithoutWaiting(): void {
    const { exposedQueue } = this.#guest.machine;
    const sync = exposedQueue.beginSync();
    this.#synchronousSyncs += 1;
    this.#guest.use(({ disk }) => disk.barrier());
    this.whenDurable((error) => {
      this.#synchronousSyncs -= 1;
      exposedQueue.endSync(sync, error !== undefined);
      if (error !== undefined) throw fileError('EIO', 'fsync', {}, error);
    });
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
  #hasSyncFailed = false;

  beginEvent(): void {
    this.#lastBeforeSend = undefined;
    this.#hasSyncFailed = false;
  }

  /** Starts a sync and returns its sequence number. */
  beginSync(): number {
    this.#lastStarted += 1;
    return this.#lastStarted;
  }

  endSync(sync: number, hasFailed: boolean): void {
    this.#lastEnded = Math.max(this.#lastEnded, sync);
    this.#hasSyncFailed ||= hasFailed;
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

  /**
   * Lets checks see the `expose()` values whose sync has finished. If the process has exited, publishes all waiting
   * values, or none if a sync just failed.
   */
  publish(state: { exposed: Values }, hasExited: boolean): void {
    if (hasExited && this.#hasSyncFailed) return;
    const waiting = this.#waiting;
    while (waiting.length > 0 && (hasExited || waiting[0]!.sync <= this.#lastEnded))
      state.exposed = { ...state.exposed, ...waiting.shift()!.values };
  }
}
