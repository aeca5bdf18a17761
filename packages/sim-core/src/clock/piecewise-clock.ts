/**
 * A clock whose rate can change. It is exact for runs of any length: fractions of a microsecond are carried over when
 * the rate changes, and products are split to stay below 2^53.
 */
import type { Micros } from '../values/time.ts';

const PPM = 1_000_000;

/** The rate of a frozen clock. */
export const FROZEN_PPM = -PPM;

export class PiecewiseClock {
  #start: Micros = 0;
  #base: Micros = 0;
  /** The fraction carried over from earlier rates, in millionths of a microsecond. */
  #fraction = 0;
  #ppm: number;

  constructor(ppm: number) {
    this.#ppm = ppm;
  }

  /** How much faster than virtual time the clock runs, in parts per million. */
  get ppm(): number {
    return this.#ppm;
  }

  read(now: Micros): Micros {
    const elapsed = now - this.#start;
    if (this.#ppm === 0) return this.#base + elapsed;
    const seconds = Math.floor(elapsed / PPM);
    const rest = elapsed - seconds * PPM;
    const rate = PPM + this.#ppm;
    return this.#base + seconds * rate + Math.floor((rest * rate + this.#fraction) / PPM);
  }

  /** The first time since the last rate change at which the clock reads at least `value`. Infinity if it is frozen. */
  virtualTimeOf(value: Micros): Micros {
    const ahead = value - this.#base;
    if (ahead <= 0) return this.#start;
    const rate = PPM + this.#ppm;
    if (rate === 0) return Infinity;
    const rounds = Math.floor(ahead / rate);
    const rest = ahead - rounds * rate;
    return this.#start + rounds * PPM + Math.ceil((rest * PPM - this.#fraction) / rate);
  }

  setRate(now: Micros, ppm: number): void {
    const reading = this.read(now);
    const rest = (now - this.#start) % PPM;
    this.#fraction = (rest * (PPM + this.#ppm) + this.#fraction) % PPM;
    this.#base = reading;
    this.#start = now;
    this.#ppm = ppm;
  }

  save() {
    return { start: this.#start, base: this.#base, fraction: this.#fraction, ppm: this.#ppm };
  }

  load(saved: ReturnType<PiecewiseClock['save']>): void {
    this.#start = saved.start;
    this.#base = saved.base;
    this.#fraction = saved.fraction;
    this.#ppm = saved.ppm;
  }
}
