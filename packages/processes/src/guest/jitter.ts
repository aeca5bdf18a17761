/**
 * Randomizes the aspects of a process's timing that Node.js doesn't guarantee. It uses a separate random stream, so
 * that a fault that shifts a timer doesn't change what `Math.random` returns.
 */
import { Stream, type Micros, type RandomStream } from '@barksim/sim-core';
import { USUAL_SEGMENT_BYTES } from '../tcp/segment.ts';

const oneIn = (count: number): number => 1_000_000 / count;

/** The usual delay before an immediate runs. */
export const TURN_MICROS: Micros = 1;
/** The longest that the operating system or garbage collector delays a process when no fault is active. */
export const MAX_HICCUP_MICROS: Micros = 2_000;

/** TCP's default maximum segment size over IPv4, which every host must accept (RFC 9293, section 3.7.1). */
const MIN_SEGMENT_BYTES = 536;

export class Jitter {
  readonly #random: RandomStream;
  /** The offset between the event loop's millisecond boundaries and those of `Date`. */
  readonly #tickOffsetMicros: Micros;

  constructor(source: RandomStream) {
    this.#random = new Stream([source.next(), source.next(), source.next(), source.next() | 1]);
    this.#tickOffsetMicros = this.#random.int(0, 999);
  }

  /** Rounds a time down to the event loop's whole milliseconds, which is why a timer can fire almost 1 ms early. */
  tickOf(atMicros: Micros): Micros {
    return atMicros - ((atMicros + this.#tickOffsetMicros) % 1_000);
  }

  /** Returns when an idle event loop wakes up for a timer, which is usually a little later than requested. */
  wakeUpMicros(wantedMicros: Micros): Micros {
    const draw = this.#random.int(0, 31);
    if (draw === 0) return this.tickOf(wantedMicros);
    return wantedMicros + this.#random.int(0, draw === 1 ? MAX_HICCUP_MICROS : 100);
  }

  /** Returns the delay before immediates run. The first turn of a process's event loop is often slow. */
  turnMicros(isFirst: boolean): Micros {
    return this.#random.chance(oneIn(isFirst ? 2 : 32))
      ? this.#random.int(TURN_MICROS, MAX_HICCUP_MICROS)
      : TURN_MICROS;
  }

  /** Randomly decides whether a stalled event loop resumes with its timers or with I/O. Node.js can do either. */
  resumesWithTimers(): boolean {
    return !this.#random.chance(oneIn(4));
  }

  /** Returns true with the given probability, in parts per million. */
  chance(ppm: number): boolean {
    return this.#random.chance(ppm);
  }

  /** Returns how long a thread pool job takes. */
  poolMicros(): Micros {
    return this.#random.int(20, 420);
  }

  /** Returns a connection's maximum segment size. It is sometimes smaller than usual, as it would be in a tunnel. */
  segmentBytes(): number {
    return this.#random.chance(oneIn(4))
      ? this.#random.int(MIN_SEGMENT_BYTES, USUAL_SEGMENT_BYTES)
      : USUAL_SEGMENT_BYTES;
  }
}
