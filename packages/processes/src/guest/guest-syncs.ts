/** The syncs that a process waits for. */
import type { DiskError, Typed } from '@barksim/sim-core';
import { fileError } from '../errors/system-error.ts';
import type { Guest } from './guest.ts';

/** Fires when the writes are durable that the process waits for. */
export interface DurabilityTimer extends Typed {
  readonly type: 'durable';
  readonly wait: number;
}

export class GuestSyncs {
  readonly #guest: Guest;
  readonly #waits = new Map<number, (error?: DiskError) => void>();
  #lastWait = 0;
  /** Number of synchronous syncs that have not ended. */
  #synchronousSyncs = 0;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get keepsRunning(): boolean {
    return this.#waits.size > 0;
  }

  /** Whether the program would still be blocked in a synchronous sync. */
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
   * Acts as if the program had waited until all earlier writes are durable: until then, nothing is sent, and no later
   * write becomes durable. If the sync fails, the program gets the error too late to catch it.
   */
  syncWithoutWaiting(): void {
    this.#synchronousSyncs += 1;
    this.#guest.use(({ disk }) => disk.barrier());
    this.whenDurable((error) => {
      this.#synchronousSyncs -= 1;
      if (error !== undefined) throw fileError('EIO', 'fsync', {}, error);
    });
  }
}
