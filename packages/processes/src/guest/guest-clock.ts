/**
 * A process's clocks. Running code takes no virtual time, but each reading is later than the previous one so that loops
 * that poll the clock terminate. Such a loop stalls its process (see `guest-stalls.ts`).
 */
import type { Micros, NodeClock } from '@barksim/sim-core';

/** Added to a node's wall clock, which starts at 0, because programs expect a recent date. */
export const DEFAULT_START_MILLIS = 1_700_000_000_000;

/** A process stalls once polling has pushed its clock this far ahead of its node's. */
export const MIN_STALL_MICROS: Micros = 1_000;

/** Returns how much time passes between two clock reads in one event. `dateMicros` is set if both read the date. */
type FindStall = (dateMicros: number | undefined) => Micros;

export class GuestClock {
  /** The run's start date, ignoring clock skew. */
  readonly startMillis: number;
  /** The node's monotonic time when the process started. */
  readonly bootMicros: number;
  readonly #clock: NodeClock;
  readonly #startMicros: number;
  readonly #findStall: FindStall;
  #lastReadingMicros = 0;
  /** The time of the last event that read any clock. */
  #readInMicros = -1;
  /** The time of the last event that read the date. */
  #dateReadInMicros = -1;

  constructor(clock: NodeClock, findStall: FindStall, startMillis = DEFAULT_START_MILLIS) {
    this.#findStall = findStall;
    this.startMillis = startMillis;
    this.#clock = clock;
    this.#startMicros = startMillis * 1_000;
    this.bootMicros = clock.monotonic();
  }

  /** The node's monotonic time at the current event. Reading it doesn't advance the clock that the program sees. */
  get eventMicros(): number {
    return this.#clock.monotonic();
  }

  /** How far the program's clock has run ahead of the node's, for example by being polled in a loop. */
  get leadMicros(): number {
    return Math.max(0, this.#lastReadingMicros - this.#clock.monotonic());
  }

  /** Reads the monotonic clock on behalf of the program. */
  monotonicMicros(): number {
    return this.#read(false);
  }

  #read(isDateAgain: boolean): number {
    const now = this.#clock.monotonic();
    this.#lastReadingMicros = Math.max(now, this.#lastReadingMicros + 1);
    if (this.#readInMicros === now && this.#lastReadingMicros - now < MIN_STALL_MICROS)
      this.#lastReadingMicros += this.#findStall(isDateAgain ? this.#toWall(this.#lastReadingMicros) : undefined);
    this.#readInMicros = now;
    return this.#lastReadingMicros;
  }

  /** Lets time pass in the middle of an event, like a loop that polls the clock. */
  skip(micros: number): void {
    this.#lastReadingMicros = this.monotonicMicros() + micros;
  }

  /** Microseconds since 1970. */
  wallMicros(): number {
    return this.#toWall(this.monotonicMicros());
  }

  /** Like `wallMicros`, but for calls such as `Date.now()`. A fault may stall the process between two such calls. */
  dateMicros(): number {
    const isAgain = this.#dateReadInMicros === this.eventMicros;
    this.#dateReadInMicros = this.eventMicros;
    return this.#toWall(this.#read(isAgain));
  }

  #toWall(readingMicros: number): number {
    return this.#startMicros + this.#clock.wall() + readingMicros - this.#clock.monotonic();
  }

  get uptimeMicros(): number {
    return this.monotonicMicros() - this.bootMicros;
  }
}
