/**
 * Everything in the timing of a process that Node.js does not promise. It has a random stream of its own, so that a
 * fault that moves a timer does not change what `Math.random` returns.
 */
import { Stream, type Micros, type RandomStream } from '@barksim/sim-core';
import { USUAL_SEGMENT_BYTES } from '../tcp/segment.ts';

const oneIn = (count: number): number => 1_000_000 / count;

/** Time until an immediate runs, unless the turn of the loop is slow. */
export const TURN_MICROS: Micros = 1;
/** Maximum time for which the operating system or the garbage collector holds up a process without a fault. */
export const MAX_HICCUP_MICROS: Micros = 2_000;

/** The least payload of a TCP segment that IPv4 allows (RFC 9293, section 3.7.1). */
const MIN_SEGMENT_BYTES = 536;

export class Jitter {
  readonly #random: RandomStream;
  /** The milliseconds of the event loop do not begin with those of `Date`. */
  readonly #tickOffsetMicros: Micros;

  constructor(source: RandomStream) {
    this.#random = new Stream([source.next(), source.next(), source.next(), source.next() | 1]);
    this.#tickOffsetMicros = this.#random.int(0, 999);
  }

  /** Returns the time as the event loop reads it: in whole milliseconds. A timer can thus be almost one too early. */
  tickOf(atMicros: Micros): Micros {
    return atMicros - ((atMicros + this.#tickOffsetMicros) % 1_000);
  }

  /** Returns when a sleeping loop wakes up for a timer. Usually that is a little later than the program has asked for. */
  wakeUpMicros(wantedMicros: Micros): Micros {
    const draw = this.#random.int(0, 31);
    if (draw === 0) return this.tickOf(wantedMicros);
    return wantedMicros + this.#random.int(0, draw === 1 ? MAX_HICCUP_MICROS : 100);
  }

  /** Returns the time until immediates run. The first turn of a process is often slow. */
  turnMicros(isFirst: boolean): Micros {
    return this.#random.chance(oneIn(isFirst ? 2 : 32))
      ? this.#random.int(TURN_MICROS, MAX_HICCUP_MICROS)
      : TURN_MICROS;
  }

  /** Whether a loop that was held up runs its timers before it reads its sockets. That depends on where it stopped. */
  resumesWithTimers(): boolean {
    return !this.#random.chance(oneIn(4));
  }

  /** Decides whether a fault affects the timing. */
  chance(ppm: number): boolean {
    return this.#random.chance(ppm);
  }

  /** Returns the duration of some work in the thread pool. */
  poolMicros(): Micros {
    return this.#random.int(20, 420);
  }

  /** Returns the maximum size of a connection's segments. Tunnels make it smaller. */
  segmentBytes(): number {
    return this.#random.chance(oneIn(4))
      ? this.#random.int(MIN_SEGMENT_BYTES, USUAL_SEGMENT_BYTES)
      : USUAL_SEGMENT_BYTES;
  }
}
