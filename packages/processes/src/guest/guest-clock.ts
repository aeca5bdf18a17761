/**
 * The clocks of a process. Code takes no virtual time, but each reading is later than the one before, so that a loop that
 * polls the clock ends. Such a loop holds up its process (`guest-stalls.ts`).
 */
import type { Micros, NodeClock } from '@barksim/sim-core';

/** The wall clock of a node starts at 0. Programs expect a date of the present. */
export const DEFAULT_START_MILLIS = 1_700_000_000_000;

/** Shorter leads come from ordinary readings of the clock. */
export const MIN_STALL_MICROS: Micros = 1_000;

export class GuestClock {
  /** The date at which the run starts, without the skew of this clock. */
  readonly startMillis: number;
  /** The monotonic clock of the node when the process started. */
  readonly bootMicros: number;
  readonly #clock: NodeClock;
  readonly #startMicros: number;
  readonly #findStall: () => Micros;
  #lastReadingMicros = 0;
  /** The time of the event that has made the last reading. */
  #readInMicros = -1;

  /** `findStall` returns the time that passes between two readings of one event. */
  constructor(clock: NodeClock, findStall: () => Micros, startMillis = DEFAULT_START_MILLIS) {
    this.#findStall = findStall;
    this.startMillis = startMillis;
    this.#clock = clock;
    this.#startMicros = startMillis * 1_000;
    this.bootMicros = clock.monotonic();
  }

  /** The monotonic clock of the node at the current event. For barksim itself: no program notices this reading. */
  get eventMicros(): number {
    return this.#clock.monotonic();
  }

  /** How far the readings of the program are ahead of the node's clock. */
  get leadMicros(): number {
    return Math.max(0, this.#lastReadingMicros - this.#clock.monotonic());
  }

  /** Microseconds on the monotonic clock of the node. */
  monotonicMicros(): number {
    const now = this.#clock.monotonic();
    this.#lastReadingMicros = Math.max(now, this.#lastReadingMicros + 1);
    if (this.#readInMicros === now && this.#lastReadingMicros - now < MIN_STALL_MICROS)
      this.#lastReadingMicros += this.#findStall();
    this.#readInMicros = now;
    return this.#lastReadingMicros;
  }

  /** Lets time pass in the middle of an event, like a loop that polls the clock. */
  skip(micros: number): void {
    this.#lastReadingMicros = this.monotonicMicros() + micros;
  }

  /** Microseconds since 1970. */
  wallMicros(): number {
    return this.#startMicros + this.#clock.wall() + this.monotonicMicros() - this.#clock.monotonic();
  }

  get uptimeMicros(): number {
    return this.monotonicMicros() - this.bootMicros;
  }
}
