/**
 * Stops a run between two events once it has used up its processor time. A handler that never returns needs force, which
 * `stoppable.ts` and `seed-watch.ts` add.
 */
import { performance } from 'node:perf_hooks';
import { formatMicros, type Heartbeat } from '@barksim/sim-core';
import { areGuardsInstalled, limitRuns, withoutGuards } from '@barksim/sim-core/internal';
import { findSlowdown, findSystemThread, processorMillisOf } from './processor-time.ts';

/** The processor time for one run. Runs of the built-in scenarios take less than a second. */
export const SEED_LIMIT_MILLIS = 60_000;

/** The processor time is read this often in the wall-clock time of one limit, but with this pause at least. */
const READINGS = { perLimit: 100, minPauseMillis: 25 };
/** A thread that gets less than this share of its usual processor time is blocked. */
const LEAST_SHARE = 1 / 50;
/** A shorter standstill may be the fault of the machine. */
const MIN_BLOCKED_MILLIS = 1_000;
/** Checks that follow each other within this time become rarer. */
const QUICK_MILLIS = 2;
/** A reading is reused for this long. A run's first one may be older, by this share of its limit. */
const FRESH_MILLIS = 10;
const STALE_SHARE = 1 / 200;

/** Guards and realms replace the method of the object, and not that of its class. */
export const wallMillis: () => number = Object.getPrototypeOf(performance).now.bind(performance);

/** A run has exceeded its time limit, so it has no verdict. */
export class SeedTimeoutError extends Error {
  override readonly name = 'SeedTimeoutError';
  /** The stack would only show the check of the limit. */
  override readonly stack = `${this.name}: ${this.message}`;
}

/** Why a run has no result: it has used up its processor time, or it does not use any. */
export type Excess = 'busy' | 'blocked';

export function describeStuckHandler(excess: Excess, limitMillis: number): string {
  return `${describeExcess(excess, limitMillis)}; a handler may be ${excess === 'busy' ? 'in an infinite loop' : 'blocked'}`;
}

function describeExcess(excess: Excess, limitMillis: number): string {
  const limit = `${limitMillis / 1_000} s`;
  return excess === 'busy'
    ? `no result after ${limit} of processor time`
    : `no result after ${limit} without use of the processor`;
}

export function pauseOfReadings(limitMillis: number): number {
  return Math.max(READINGS.minPauseMillis, limitMillis / READINGS.perLimit);
}

/** A realm is slow to leave, and between two events it lets barksim read the real files anyway. */
function withRealFiles(read: () => number): number {
  return areGuardsInstalled() ? withoutGuards(read) : read();
}

/** Compares the processor time of a thread with a limit. */
export class TimeMeter {
  readonly #limitMillis: number;
  readonly #startMillis: number;
  #usedMillis = 0;
  /** The time since the thread last had its least share, as on an idle machine, and `usedMillis` before it. */
  #idle = { wallMillis: 0, usedMillis: 0 };

  /** `startMillis` is the processor time so far. */
  constructor(limitMillis: number, startMillis: number) {
    this.#limitMillis = limitMillis;
    this.#startMillis = startMillis;
  }

  get usedMillis(): number {
    return this.#usedMillis;
  }

  /** Takes a reading of the processor time, `passedMillis` of wall-clock time after the one before. */
  add(readMillis: number, passedMillis: number): Excess | undefined {
    this.#usedMillis = Math.max(this.#usedMillis, readMillis - this.#startMillis);
    if (this.#usedMillis >= this.#limitMillis) return 'busy';
    this.#idle.wallMillis += passedMillis / withRealFiles(findSlowdown);
    if (this.#usedMillis - this.#idle.usedMillis >= LEAST_SHARE * Math.max(this.#blockedMillis, this.#idle.wallMillis))
      this.#idle = { wallMillis: 0, usedMillis: this.#usedMillis };
    return this.#idle.wallMillis >= this.#blockedMillis ? 'blocked' : undefined;
  }

  get #blockedMillis(): number {
    return Math.max(this.#limitMillis, MIN_BLOCKED_MILLIS);
  }
}

let thread: number | undefined;
let last = { atMillis: -Infinity, readMillis: 0 };

/** Returns the processor time of this thread and of its running servers, in milliseconds. */
export function readOwnTime(maxAgeMillis = FRESH_MILLIS): number {
  const atMillis = wallMillis();
  if (atMillis - last.atMillis >= maxAgeMillis)
    last = { atMillis, readMillis: withRealFiles(() => processorMillisOf((thread ??= findSystemThread()))) };
  return last.readMillis;
}

/** The time limit of one run in this thread. It starts at once. */
export class TimeLimit {
  readonly #limitMillis: number;
  readonly #meter: TimeMeter;
  #readAtMillis = wallMillis();
  #checkedAtMillis = this.#readAtMillis;

  constructor(limitMillis: number) {
    this.#limitMillis = limitMillis;
    this.#meter = new TimeMeter(limitMillis, readOwnTime(FRESH_MILLIS + STALE_SHARE * limitMillis));
  }

  /** The processor time up to the last reading. */
  get usedMillis(): number {
    return this.#meter.usedMillis;
  }

  /** Reads the processor time. At most `maxPassedMillis` of the wall-clock time since the last reading count. */
  read(maxPassedMillis = Infinity): Excess | undefined {
    const passedMillis = wallMillis() - this.#readAtMillis;
    this.#readAtMillis += passedMillis;
    return this.#meter.add(readOwnTime(), Math.min(passedMillis, maxPassedMillis));
  }

  /**
   * Calls `work`. Throws SeedTimeoutError if its runs exceed the limit. `onCheck` runs between events, and may stop them
   * with an error of its own.
   */
  apply<Result>(work: () => Result, onCheck: () => void): Result {
    let stop: { readonly error: unknown } | undefined;
    limitRuns((position) => {
      try {
        if (stop === undefined) return this.#check(position, onCheck);
      } catch (error) {
        stop = { error };
      }
      throw stop.error;
    });
    try {
      const result = work();
      if (stop === undefined) return result;
    } catch (error) {
      if (stop === undefined) throw error;
    } finally {
      limitRuns(undefined);
    }
    // `work` may have caught the error, or blamed the scenario for it.
    throw stop.error;
  }

  #check(position: () => Heartbeat, onCheck: () => void): boolean {
    const nowMillis = wallMillis();
    const isQuick = nowMillis - this.#checkedAtMillis < QUICK_MILLIS;
    this.#checkedAtMillis = nowMillis;
    const isDue = nowMillis - this.#readAtMillis >= pauseOfReadings(this.#limitMillis);
    // A long gap may be a pause of the whole process, as after Ctrl-Z.
    const excess = isDue ? this.read(this.#limitMillis / 2) : undefined;
    if (excess !== undefined)
      throw new SeedTimeoutError(`${describeExcess(excess, this.#limitMillis)}. ${describeStop(position())}`);
    onCheck();
    return isQuick;
  }
}

function describeStop({ events, atMicros, awaited }: Heartbeat): string {
  const waiting = awaited === undefined ? '' : `, while it waited for '${awaited}' to hold`;
  const remedy = 'Give it more time with --seed-time, or with `seedLimitMillis` in a test';
  return `The run was stopped after event ${events}, at ${formatMicros(atMicros)} of virtual time${waiting}. ${remedy}`;
}
