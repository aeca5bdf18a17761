/**
 * A node's wall clock and monotonic clock. Both can drift, freeze and jitter. The wall clock can also be offset and
 * stepped, and the monotonic clock can start over at a reboot. Timers follow the monotonic clock's rate, but not its
 * jitter.
 *
 * The model leaves out:
 *
 * - Time servers. Clocks are never corrected automatically, but faults simulate steps and slews.
 * - Clock differences between CPUs, because a node runs one handler at a time.
 * - Time spent in a handler, which would depend on the real machine. The clocks stand still during a handler, and only
 *   pauses, slow nodes and busy workers make a timer late.
 * - Dates and time zones, which are up to the program. Without an offset, the wall clock starts at 0.
 *
 * When a clock fault starts or ends, `restore` removes all faults, the `add...` methods apply the active ones, and
 * `settle` makes the change effective. Time gained or lost by drift remains. Steps are undone.
 */
import { asSmallInteger } from '../values/small-integer.ts';
import type { Micros } from '../values/time.ts';
import { jitterAt, NO_JITTER, withJitter } from './clock-jitter.ts';
import { FROZEN_PPM, PiecewiseClock } from './piecewise-clock.ts';

const PPM = 1_000_000;
/** Bounds on the total drift, so that overlapping faults cannot stop a clock or make it run backward. */
const SLOWEST_PPM = -900_000;
const FASTEST_PPM = 2_000_000;

/**
 * While a clock is frozen, its deadlines are stored as this time plus the remaining delay. 2^52 microseconds is 142
 * years, which is longer than any run but still exactly representable.
 */
const NEVER: Micros = 4_503_599_627_370_496;

/** Which of a node's clocks a fault affects. */
export type ClockChoice = 'both' | 'wall' | 'monotonic';

export class SimClock {
  /** Whether a `clock-reset` fault is active. */
  resetsAtBoot = false;
  readonly #ownDriftPpm: number;
  readonly #ownWallOffset: Micros;
  readonly #monotonic: PiecewiseClock;
  readonly #wall: PiecewiseClock;
  #monotonicJitter = NO_JITTER;
  #wallJitter = NO_JITTER;
  /** Added to monotonic readings. Keeps them continuous when jitter starts or ends, and restarts them at a reset. */
  #monotonicShift: Micros = 0;
  /** The node's 32-bit random key for jitter, or 0 until the first jitter fault. */
  #jitterKey = 0;

  // The effects of the active faults. `settle` applies them.
  #monotonicDriftPpm = 0;
  #wallDriftPpm = 0;
  #monotonicStops = 0;
  #wallStops = 0;
  #wallStep: Micros = 0;
  #wantedJitter = NO_JITTER;

  /** Whether the monotonic clock runs at the rate of virtual time, without jitter. This common case has a fast path. */
  #isIdeal: boolean;
  /** How far the monotonic clock is ahead of virtual time. Only used on the fast path. */
  #ahead: Micros = 0;
  /** The monotonic clock's drift, cached for speed. */
  #timerPpm: number;

  constructor(wallOffsetMicros: Micros, driftPpm: number) {
    this.#ownDriftPpm = driftPpm;
    this.#ownWallOffset = wallOffsetMicros;
    this.#monotonic = new PiecewiseClock(clampDrift(driftPpm));
    this.#wall = new PiecewiseClock(clampDrift(driftPpm));
    this.#isIdeal = driftPpm === 0;
    this.#timerPpm = this.#monotonic.ppm;
  }

  /** The monotonic clock's current drift, or -1,000,000 if it is frozen. */
  get driftPpm(): number {
    return this.#monotonic.ppm;
  }

  /** The wall clock's configured offset, plus any jumps caused by active faults. */
  get wallOffsetMicros(): Micros {
    return this.#ownWallOffset + this.#wallStep;
  }

  monotonic(now: Micros): Micros {
    if (this.#isIdeal) return asSmallInteger(now + this.#ahead);
    const reading = this.#monotonic.read(now);
    const jitter = jitterAt(this.#monotonicJitter, reading, this.#jitterKey, true);
    return asSmallInteger(reading + this.#monotonicShift + jitter);
  }

  wall(now: Micros): Micros {
    const reading = this.#wall.read(now) + this.wallOffsetMicros;
    return asSmallInteger(reading + jitterAt(this.#wallJitter, reading, ~this.#jitterKey, false));
  }

  /** Restarts the monotonic clock at 0. Pending timers aren't affected. */
  resetMonotonic(now: Micros): void {
    this.#monotonicShift -= this.monotonic(now);
    this.#simplify();
  }

  // Timers.

  /** Converts a delay on the monotonic clock to virtual time, rounded up. */
  toVirtual(delay: Micros, now: Micros): Micros {
    const ppm = this.#timerPpm;
    if (ppm === 0) return delay;
    if (ppm === FROZEN_PPM) return NEVER + delay - now;
    const rate = PPM + ppm;
    const rounds = Math.floor(delay / rate);
    return asSmallInteger(rounds * PPM + Math.ceil(((delay - rounds * rate) * PPM) / rate));
  }

  /** Whether a deadline from `toVirtual` or `deadlineFor` is unreachable because the clock is frozen. */
  isOutOfReach(deadline: Micros): boolean {
    return deadline >= NEVER;
  }

  /** Returns what the monotonic clock will read at a deadline from `toVirtual`, ignoring jitter. */
  readingAt(deadline: Micros, now: Micros): Micros {
    return this.isOutOfReach(deadline)
      ? this.#monotonic.read(now) + (deadline - NEVER)
      : this.#monotonic.read(deadline);
  }

  /** Returns the virtual time at which the monotonic clock reaches `reading`, or `now` if it already has. */
  deadlineFor(reading: Micros, now: Micros): Micros {
    if (this.#monotonic.ppm === FROZEN_PPM) return NEVER + Math.max(0, reading - this.#monotonic.read(now));
    return Math.max(now, this.#monotonic.virtualTimeOf(reading));
  }

  // Faults.

  /** Removes the effects of all faults. Call `settle` afterwards. */
  restore(): void {
    this.#monotonicDriftPpm = 0;
    this.#wallDriftPpm = 0;
    this.#monotonicStops = 0;
    this.#wallStops = 0;
    this.#wallStep = 0;
    this.resetsAtBoot = false;
    this.#wantedJitter = NO_JITTER;
    this.#wallJitter = NO_JITTER;
  }

  addDrift(ppm: number, which: ClockChoice): void {
    if (which !== 'wall') this.#monotonicDriftPpm += ppm;
    if (which !== 'monotonic') this.#wallDriftPpm += ppm;
  }

  addFreeze(which: ClockChoice): void {
    if (which !== 'wall') this.#monotonicStops += 1;
    if (which !== 'monotonic') this.#wallStops += 1;
  }

  addWallStep(micros: Micros): void {
    this.#wallStep += micros;
  }

  /** Adds jitter to the chosen clocks. `key` supplies 32 random bits and is called once per node. */
  addJitter(amplitudeMicros: Micros, intervalMicros: Micros, which: ClockChoice, key: () => number): void {
    if (this.#jitterKey === 0) this.#jitterKey = key() | 1;
    if (which !== 'wall') this.#wantedJitter = withJitter(this.#wantedJitter, amplitudeMicros, intervalMicros);
    if (which !== 'monotonic') this.#wallJitter = withJitter(this.#wallJitter, amplitudeMicros, intervalMicros);
  }

  get #wantedMonotonicPpm(): number {
    return this.#monotonicStops > 0 ? FROZEN_PPM : clampDrift(this.#ownDriftPpm + this.#monotonicDriftPpm);
  }

  /** Whether `settle` will change the rate of timers. */
  get changesTimers(): boolean {
    return this.#wantedMonotonicPpm !== this.#monotonic.ppm;
  }

  /** Applies the current faults to both clocks, from now on. */
  settle(now: Micros): void {
    const monotonicPpm = this.#wantedMonotonicPpm;
    if (monotonicPpm !== this.#monotonic.ppm) this.#monotonic.setRate(now, monotonicPpm);
    const wallPpm = this.#wallStops > 0 ? FROZEN_PPM : clampDrift(this.#ownDriftPpm + this.#wallDriftPpm);
    if (wallPpm !== this.#wall.ppm) this.#wall.setRate(now, wallPpm);
    const reading = this.#monotonic.read(now);
    const before = jitterAt(this.#monotonicJitter, reading, this.#jitterKey, true);
    this.#monotonicJitter = this.#wantedJitter;
    this.#monotonicShift += before - jitterAt(this.#monotonicJitter, reading, this.#jitterKey, true);
    this.#simplify();
  }

  #simplify(): void {
    this.#timerPpm = this.#monotonic.ppm;
    this.#isIdeal = this.#timerPpm === 0 && this.#monotonicJitter.amplitudeMicros === 0;
    this.#ahead = this.#monotonic.read(0) + this.#monotonicShift;
  }

  /** Saves the clocks without the faults. Apply the faults again after `load`. */
  save() {
    return {
      monotonic: this.#monotonic.save(),
      wall: this.#wall.save(),
      monotonicJitter: this.#monotonicJitter,
      monotonicShift: this.#monotonicShift,
      jitterKey: this.#jitterKey,
    };
  }

  load(saved: ReturnType<SimClock['save']>): void {
    this.#monotonic.load(saved.monotonic);
    this.#wall.load(saved.wall);
    this.#monotonicJitter = saved.monotonicJitter;
    this.#monotonicShift = saved.monotonicShift;
    this.#jitterKey = saved.jitterKey;
    this.#simplify();
  }
}

function clampDrift(ppm: number): number {
  return Math.max(SLOWEST_PPM, Math.min(ppm, FASTEST_PPM));
}
