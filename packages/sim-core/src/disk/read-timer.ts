/** Simulates read latency by delaying the timers set by `File.prefetch`. */
import type { Typed } from '../values/ids.ts';
import { drawDelay, type DelayShape } from '../random/delay.ts';
import type { Micros } from '../values/time.ts';
import type { DiskConditions } from './disk-conditions.ts';
import type { DiskOwner } from './disk-owner.ts';

/** Typical SSD read latency. */
const DEFAULT_DELAY: DelayShape = { kind: 'uniform', minMicros: 50, maxMicros: 150 };

/** A read that a `stalled-disk` fault blocks. */
export interface StalledRead {
  readonly timer: Typed;
  readonly delay: Micros;
}

export class ReadTimer {
  readonly #owner: DiskOwner;
  readonly #delay: DelayShape;
  #stalled: StalledRead[] = [];

  constructor(owner: DiskOwner, delay: DelayShape = DEFAULT_DELAY) {
    this.#owner = owner;
    this.#delay = delay;
  }

  start(timer: Typed, extraMicros: Micros, conditions: DiskConditions | null): void {
    const delay = drawDelay(this.#delay, this.#owner.stream('read').next()) + extraMicros;
    if (extraMicros > 0) this.#owner.hadEffect('slow-disk');
    if (conditions === null || conditions.stalls === 0) {
      this.#owner.scheduleReadEnd(timer, delay);
      return;
    }
    this.#owner.hadEffect('stalled-disk');
    this.#stalled.push({ timer: this.#owner.seal(timer), delay });
  }

  /** Starts the stalled reads, unless another fault still blocks them. */
  resume(conditions: DiskConditions | null): void {
    if (conditions !== null && conditions.stalls > 0) return;
    for (const { timer, delay } of this.#stalled.splice(0)) this.#owner.scheduleReadEnd(timer, delay);
  }

  /** Discards the stalled reads. Call this when the program ends. */
  clear(): void {
    this.#stalled = [];
  }

  save(): readonly StalledRead[] {
    return [...this.#stalled];
  }

  load(saved: readonly StalledRead[]): void {
    this.#stalled = [...saved];
  }
}
