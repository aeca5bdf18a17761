/**
 * Adds a bounded error to clock readings by interpolating linearly between random values. The error depends only on the
 * time, so reading a clock has no side effects.
 */
import type { Micros } from '../values/time.ts';

export class ClockJitter {
  /** Maximum error, or 0 for no jitter. */
  #amplitudeMicros: Micros = 0;
  /** Time from one random value to the next. */
  #intervalMicros: Micros = 1;

  get isOff(): boolean {
    return this.#amplitudeMicros === 0;
  }

  clear(): void {
    this.#amplitudeMicros = 0;
    this.#intervalMicros = 1;
  }

  /** Adds a jitter fault. The amplitudes and intervals of overlapping faults add up. */
  add(amplitudeMicros: Micros, intervalMicros: Micros): void {
    this.#intervalMicros = this.isOff ? intervalMicros : this.#intervalMicros + intervalMicros;
    this.#amplitudeMicros += amplitudeMicros;
  }

  copy(other: ClockJitter): void {
    this.#amplitudeMicros = other.#amplitudeMicros;
    this.#intervalMicros = other.#intervalMicros;
  }

  equals(other: ClockJitter): boolean {
    return this.#amplitudeMicros === other.#amplitudeMicros && this.#intervalMicros === other.#intervalMicros;
  }

  /**
   * Returns the jitter to add to `reading`. `key` is the node's 32-bit random key. With `neverBack`, the jitter changes
   * slowly enough that the clock never runs backward.
   */
  at(reading: Micros, key: number, neverBack: boolean): Micros {
    const amplitude = this.#amplitudeMicros;
    if (amplitude === 0) return 0;
    const interval = neverBack ? Math.max(this.#intervalMicros, 2 * amplitude) : this.#intervalMicros;
    const bucket = Math.floor(reading / interval);
    const within = reading - bucket * interval;
    const from = valueAt(bucket, key, amplitude);
    const to = valueAt(bucket + 1, key, amplitude);
    return from + Math.floor(((to - from) * within) / interval);
  }

  save(): ClockJitterSave {
    return { amplitudeMicros: this.#amplitudeMicros, intervalMicros: this.#intervalMicros };
  }

  load(saved: ClockJitterSave): void {
    this.#amplitudeMicros = saved.amplitudeMicros;
    this.#intervalMicros = saved.intervalMicros;
  }
}

export interface ClockJitterSave {
  readonly amplitudeMicros: Micros;
  readonly intervalMicros: Micros;
}

/** Hashes a time interval's index to a value between -amplitude and +amplitude, using the MurmurHash3 finalizer. */
function valueAt(bucket: number, key: number, amplitude: Micros): Micros {
  let h = key ^ Math.imul(bucket | 0, 0x9e3779b1);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  h = (h ^ (h >>> 16)) >>> 0;
  return Math.floor((h * (2 * amplitude + 1)) / 4_294_967_296) - amplitude;
}
