/** Manages a node's timers. A timer never fires before its deadline on the node's monotonic clock. */
import type { Micros, TimerId, Typed } from '@barksim/sim-core';

/** The longest delay that `setTimeout` supports. With anything longer, it fires immediately. */
const MAX_DELAY_MILLIS = 2 ** 31 - 1;

interface PendingTimer {
  readonly timer: Typed;
  deadlineMicros: Micros;
  timeout?: NodeJS.Timeout;
  immediate?: NodeJS.Immediate;
}

export class Timers {
  readonly #now: () => Micros;
  readonly #fire: (timer: Typed) => void;
  readonly #pending = new Map<TimerId, PendingTimer>();
  #lastId = 0;

  constructor(now: () => Micros, fire: (timer: Typed) => void) {
    this.#now = now;
    this.#fire = fire;
  }

  set(timer: Typed, deadlineMicros: Micros): TimerId {
    this.#lastId += 1;
    this.#arm(this.#lastId, { timer, deadlineMicros });
    return this.#lastId;
  }

  reset(id: TimerId, deadlineMicros: Micros): boolean {
    const pending = this.#pending.get(id);
    if (pending === undefined) return false;
    if (deadlineMicros >= pending.deadlineMicros) {
      pending.deadlineMicros = deadlineMicros;
    } else {
      this.cancel(id);
      this.#arm(id, { timer: pending.timer, deadlineMicros });
    }
    return true;
  }

  cancel(id: TimerId): void {
    const pending = this.#pending.get(id);
    clearTimeout(pending?.timeout);
    clearImmediate(pending?.immediate);
    this.#pending.delete(id);
  }

  cancelAll(): void {
    for (const id of this.#pending.keys()) this.cancel(id);
  }

  #arm(id: TimerId, pending: PendingTimer): void {
    this.#pending.set(id, pending);
    const leftMillis = Math.ceil((pending.deadlineMicros - this.#now()) / 1_000);
    if (leftMillis > 0) {
      pending.timeout = setTimeout(() => this.#arm(id, pending), Math.min(leftMillis, MAX_DELAY_MILLIS));
      return;
    }
    // If the process was paused, handle any messages that arrived first, since they might reset the timer.
    pending.immediate = setImmediate(() => {
      if (pending.deadlineMicros > this.#now()) return this.#arm(id, pending);
      this.#pending.delete(id);
      this.#fire(pending.timer);
    });
  }
}
