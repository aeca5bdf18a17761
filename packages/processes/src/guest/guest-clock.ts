/**
 * The clocks of a process. Code takes no virtual time, but each reading is later than the one before, so that a loop that
 * polls the clock ends. Such a loop holds up its process (`guest-stalls.ts`).
 */
import type { Micros, NodeClock } from '@barksim/sim-core';

/** The wall clock of a node starts at 0. Programs expect a date of the present. */
export const DEFAULT_START_MILLIS = 1_700_000_000_000;

/** Shorter leads come from ordinary readings of the clock. */
export const MIN_STALL_MICROS: Micros = 1_000;

/** Returns the time that passes between two readings of one event. `dateMicros` is set if both are of the date. */
type FindStall = (dateMicros: number | undefined) => Micros;

export class GuestClock {
  /** The date at which the run starts, without the skew of this clock. */
  readonly startMillis: number;
  /** The monotonic clock of the node when the process started. */
  readonly bootMicros: number;
  readonly #clock: NodeClock;
  readonly #startMicros: number;
  readonly #findStall: FindStall;
  #lastReadingMicros = 0;
  /** The time of the event that has made the last reading. */
  #readInMicros = -1;
  /** The same for the date. */
  #dateReadInMicros = -1;

  constructor(clock: NodeClock, findStall: FindStall, startMillis = DEFAULT_START_MILLIS) {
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

  /** The same for a program that asks for the date. Stalls target these readings. */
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
