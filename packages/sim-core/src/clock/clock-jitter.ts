/**
 * Adds a bounded error to clock readings by interpolating linearly between random values. The error depends only on the
 * time, so reading a clock has no side effects.
 */
import type { Micros } from '../values/time.ts';

export interface ClockJitter {
  /** Maximum error, or 0 for no jitter. */
  readonly amplitudeMicros: Micros;
  /** Time from one random value to the next. */
  readonly intervalMicros: Micros;
}

export const NO_JITTER: ClockJitter = { amplitudeMicros: 0, intervalMicros: 0 };

/** Adds a jitter fault. The amplitudes and intervals of overlapping faults add up. */
export function withJitter(before: ClockJitter, amplitudeMicros: Micros, intervalMicros: Micros): ClockJitter {
  return {
    amplitudeMicros: before.amplitudeMicros + amplitudeMicros,
    intervalMicros: before.amplitudeMicros === 0 ? intervalMicros : before.intervalMicros + intervalMicros,
  };
}

/**
 * Returns the error to add to `reading`. `key` is the node's 32-bit random key. With `neverBack`, the error changes
 * slowly enough that the clock never runs backward.
 */
export function jitterAt(jitter: ClockJitter, reading: Micros, key: number, neverBack: boolean): Micros {
  const amplitude = jitter.amplitudeMicros;
  if (amplitude === 0) return 0;
  const interval = neverBack ? Math.max(jitter.intervalMicros, 2 * amplitude) : jitter.intervalMicros;
  const bucket = Math.floor(reading / interval);
  const within = reading - bucket * interval;
  const from = valueAt(bucket, key, amplitude);
  const to = valueAt(bucket + 1, key, amplitude);
  return from + Math.floor(((to - from) * within) / interval);
}

/** Hashes a time interval's index to a value between -amplitude and +amplitude, using the MurmurHash3 finalizer. */
function valueAt(bucket: number, key: number, amplitude: Micros): Micros {
  let h = key ^ Math.imul(bucket | 0, 0x9e3779b1);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  h = (h ^ (h >>> 16)) >>> 0;
  return Math.floor((h * (2 * amplitude + 1)) / 4_294_967_296) - amplitude;
}
