/**
 * The wall clock and the monotonic clock of one node. Both can drift, freeze and jitter. The wall clock also has an
 * offset, steps and slews. Timers follow the rate of the monotonic clock, but not its jitter.
 *
 * The model leaves out:
 *
 * - Time servers. Nothing corrects a clock by itself. Faults have their effects instead: steps, slews and leap seconds.
 * - Differences between the clocks of several processors, because a node runs one handler at a time.
 * - Time that passes in a handler, which would depend on the real machine. All readings in one handler are equal, and only
 *   pauses, slow nodes and busy workers make a timer late.
 * - The reset of the monotonic clock at a reboot. The node contract promises that it continues across restarts.
 * - Dates and time zones, which are a matter of the program. Without an offset, the wall clock starts at 0.
 *
 * When a clock fault starts or ends, `restore` removes all faults, the `add...` methods apply the active ones, and
 * `settle` makes the change effective. Time gained or lost by drift remains. Steps and slews are undone.
 */
import { asSmallInteger } from '../values/small-integer.ts';
import type { Micros } from '../values/time.ts';
import { ClockJitter, type ClockJitterSave } from './clock-jitter.ts';
import { PiecewiseClock, FROZEN_PPM, type PiecewiseClockSave } from './piecewise-clock.ts';

const PPM = 1_000_000;
/** Limits of the total drift, so that overlapping faults cannot stop a clock or turn it back. */
const SLOWEST_PPM = -900_000;
const FASTEST_PPM = 2_000_000;

/**
 * Deadlines of a frozen clock are at this time plus the remaining delay. 2^52 microseconds are 142 years: later than
 * any run, and still exact.
 */
const NEVER: Micros = 4_503_599_627_370_496;

/** The clocks of a node that a fault affects. */
export type ClockChoice = 'both' | 'wall' | 'monotonic';

/** A correction of the wall clock that is spread over time. */
interface Slew {
  readonly fromMicros: Micros;
  readonly totalMicros: Micros;
  readonly ratePpm: number;
}

export class SimClock {
  readonly #ownDriftPpm: number;
  readonly #ownWallOffset: Micros;
  readonly #monotonic: PiecewiseClock;
  readonly #wall: PiecewiseClock;
  readonly #monotonicJitter = new ClockJitter();
  readonly #wallJitter = new ClockJitter();
  /** Keeps monotonic readings continuous when jitter starts or ends. */
  #monotonicShift: Micros = 0;
  /** 32 random bits of the node, or 0 before its first jitter. */
  #jitterKey = 0;

  // The effects of the active faults. `settle` applies them.
  #monotonicDriftPpm = 0;
  #wallDriftPpm = 0;
  #monotonicStops = 0;
  #wallStops = 0;
  #wallStep: Micros = 0;
  #slews: Slew[] = [];
  readonly #wantedJitter = new ClockJitter();

  /** Whether the monotonic clock runs at the rate of virtual time, without jitter. This common case has a fast path. */
  #isTrue: boolean;
  /** How far the monotonic clock is ahead of virtual time in that case. */
  #ahead: Micros = 0;
  /** A copy of the rate of the monotonic clock, for fast access. */
  #timerPpm: number;

  constructor(wallOffsetMicros: Micros, driftPpm: number) {
    this.#ownDriftPpm = driftPpm;
    this.#ownWallOffset = wallOffsetMicros;
    this.#monotonic = new PiecewiseClock(clampDrift(driftPpm));
    this.#wall = new PiecewiseClock(clampDrift(driftPpm));
    this.#isTrue = driftPpm === 0;
    this.#timerPpm = this.#monotonic.ppm;
  }

  /** The current drift of the monotonic clock. -1,000,000 if it is frozen. */
  get driftPpm(): number {
    return this.#monotonic.ppm;
  }

  /** The node's own offset plus all steps. */
  get wallOffsetMicros(): Micros {
    return this.#ownWallOffset + this.#wallStep;
  }

  monotonic(now: Micros): Micros {
    if (this.#isTrue) return asSmallInteger(now + this.#ahead);
    const reading = this.#monotonic.read(now);
    return asSmallInteger(reading + this.#monotonicShift + this.#monotonicJitter.at(reading, this.#jitterKey, true));
  }

  wall(now: Micros): Micros {
    const reading = this.#wall.read(now) + this.#ownWallOffset + this.#wallStep;
    const slewed = this.#slews.length === 0 ? 0 : this.#slewed(now);
    return asSmallInteger(reading + slewed + this.#wallJitter.at(reading, ~this.#jitterKey, false));
  }

  #slewed(now: Micros): Micros {
    let sum = 0;
    for (const { fromMicros, totalMicros, ratePpm } of this.#slews) {
      const size = Math.abs(totalMicros);
      // After the end of the slew, the product could exceed 2^53.
      const elapsed = now - fromMicros;
      const done = elapsed >= Math.ceil((size * PPM) / ratePpm) ? size : Math.floor((elapsed * ratePpm) / PPM);
      sum += totalMicros < 0 ? -done : done;
    }
    return sum;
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

  /** Whether a deadline from `toVirtual` or `deadlineFor` waits for a frozen clock. */
  isOutOfReach(deadline: Micros): boolean {
    return deadline >= NEVER;
  }

  /** What the monotonic clock will read at a deadline from `toVirtual`, without jitter. */
  readingAt(deadline: Micros, now: Micros): Micros {
    return this.isOutOfReach(deadline)
      ? this.#monotonic.read(now) + (deadline - NEVER)
      : this.#monotonic.read(deadline);
  }

  /** The time, but not before `now`, at which the monotonic clock will read `reading`. */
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
    this.#slews = [];
    this.#wantedJitter.clear();
    this.#wallJitter.clear();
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

  /**
   * The wall clock gains `totalMicros` at `ratePpm`, starting at `fromMicros`. It loses time if the total is negative.
   */
  addWallSlew(fromMicros: Micros, totalMicros: Micros, ratePpm: number): void {
    this.#slews.push({ fromMicros, totalMicros, ratePpm });
  }

  /** `key` returns random bits. Called once per node. */
  addJitter(amplitudeMicros: Micros, intervalMicros: Micros, which: ClockChoice, key: () => number): void {
    if (this.#jitterKey === 0) this.#jitterKey = key() | 1;
    if (which !== 'wall') this.#wantedJitter.add(amplitudeMicros, intervalMicros);
    if (which !== 'monotonic') this.#wallJitter.add(amplitudeMicros, intervalMicros);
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
    if (!this.#wantedJitter.equals(this.#monotonicJitter)) {
      const reading = this.#monotonic.read(now);
      const before = this.#monotonicJitter.at(reading, this.#jitterKey, true);
      this.#monotonicJitter.copy(this.#wantedJitter);
      this.#monotonicShift += before - this.#monotonicJitter.at(reading, this.#jitterKey, true);
    }
    this.#simplify();
  }

  #simplify(): void {
    this.#timerPpm = this.#monotonic.ppm;
    this.#isTrue = this.#timerPpm === 0 && this.#monotonicJitter.isOff;
    this.#ahead = this.#monotonic.read(0) + this.#monotonicShift;
  }

  /** Saves the clocks without the faults. Apply the faults again after `load`. */
  save(): ClockSave {
    return {
      monotonic: this.#monotonic.save(),
      wall: this.#wall.save(),
      monotonicJitter: this.#monotonicJitter.save(),
      monotonicShift: this.#monotonicShift,
      jitterKey: this.#jitterKey,
    };
  }

  load(saved: ClockSave): void {
    this.#monotonic.load(saved.monotonic);
    this.#wall.load(saved.wall);
    this.#monotonicJitter.load(saved.monotonicJitter);
    this.#monotonicShift = saved.monotonicShift;
    this.#jitterKey = saved.jitterKey;
    this.#simplify();
  }
}

export interface ClockSave {
  readonly monotonic: PiecewiseClockSave;
  readonly wall: PiecewiseClockSave;
  readonly monotonicJitter: ClockJitterSave;
  readonly monotonicShift: Micros;
  readonly jitterKey: number;
}

function clampDrift(ppm: number): number {
  return Math.max(SLOWEST_PPM, Math.min(ppm, FASTEST_PPM));
}
