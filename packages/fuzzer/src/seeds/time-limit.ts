/**
 * Stops a run between events once it has used up its CPU time. Handlers that never return have to be terminated instead
 * (see `stoppable.ts` and `seed-watch.ts`).
 */
import { performance } from 'node:perf_hooks';
import { formatMicros, type ConfiguredBy, type Heartbeat } from '@barksim/sim-core';
import { areGuardsInstalled, limitRuns, withoutGuards } from '@barksim/sim-core/internal';
import { findSlowdown, findSystemThread, processorMillisOf } from './processor-time.ts';

/** Default CPU time limit for a run. The built-in scenarios need less than a second. */
export const SEED_LIMIT_MILLIS = 60_000;

/** CPU time is sampled every `limit / perLimit` milliseconds, but at most once every `minPauseMillis`. */
const READINGS = { perLimit: 100, minPauseMillis: 25 };
/** A thread counts as blocked if it uses less than this fraction of the CPU time available to it. */
const MIN_SHARE = 1 / 50;
/** A thread must be idle for at least this long to count as blocked, since a busy machine causes shorter stalls. */
const MIN_BLOCKED_MILLIS = 1_000;
/** If time limit checks are closer together than this, the engine checks less often. */
const QUICK_MILLIS = 2;
/** How long a CPU time reading is cached. A run's first reading adds `STALE_SHARE` of the time limit to this. */
const FRESH_MILLIS = 10;
const STALE_SHARE = 1 / 200;

/** Reads the real clock. It uses the prototype's method, because simulations patch `performance.now` itself. */
export const wallMillis: () => number = Object.getPrototypeOf(performance).now.bind(performance);

/** Thrown when a run exceeds its time limit, which leaves it without a verdict. */
export class SeedTimeoutError extends Error {
  override readonly name = 'SeedTimeoutError';
  /** Omits the stack frames, which would only point at the time limit check. */
  override readonly stack = `${this.name}: ${this.message}`;
}

/** Why a run timed out: `busy` if it used up its CPU time, or `blocked` if it stopped using the CPU. */
export type TimeoutCause = 'busy' | 'blocked';

export function describeStuckHandler(cause: TimeoutCause, limitMillis: number): string {
  const state = cause === 'busy' ? 'in an infinite loop' : 'blocked';
  return `${describeTimeout(cause, limitMillis)}; a handler may be ${state}`;
}

function describeTimeout(cause: TimeoutCause, limitMillis: number): string {
  const limit = `${limitMillis / 1_000} s`;
  return cause === 'busy' ? `no result after ${limit} of CPU time` : `no result after ${limit} with the CPU idle`;
}

export function readingIntervalMillis(limitMillis: number): number {
  return Math.max(READINGS.minPauseMillis, limitMillis / READINGS.perLimit);
}

/** Calls `read` with strict mode's ban on real I/O lifted, so that it can read `/proc`. */
function withRealFiles(read: () => number): number {
  return areGuardsInstalled() ? withoutGuards(read) : read();
}

/** Tracks a thread's CPU time against a limit. */
export class TimeMeter {
  readonly #limitMillis: number;
  readonly #startMillis: number;
  #usedMillis = 0;
  /** How long the thread has been idle, adjusted for machine load, and the value of `usedMillis` when it went idle. */
  #idle = { wallMillis: 0, usedMillis: 0 };

  /** `startMillis` is the CPU time that the thread has already used. */
  constructor(limitMillis: number, startMillis: number) {
    this.#limitMillis = limitMillis;
    this.#startMillis = startMillis;
  }

  get usedMillis(): number {
    return this.#usedMillis;
  }

  /** Records a CPU time reading. `passedMillis` is the wall-clock time since the previous one. */
  add(readMillis: number, passedMillis: number): TimeoutCause | undefined {
    this.#usedMillis = Math.max(this.#usedMillis, readMillis - this.#startMillis);
    if (this.#usedMillis >= this.#limitMillis) return 'busy';
    this.#idle.wallMillis += passedMillis / withRealFiles(findSlowdown);
    const minActiveMillis = MIN_SHARE * Math.max(this.#blockedMillis, this.#idle.wallMillis);
    const isActive = this.#usedMillis - this.#idle.usedMillis >= minActiveMillis;
    if (isActive) this.#idle = { wallMillis: 0, usedMillis: this.#usedMillis };
    return this.#idle.wallMillis >= this.#blockedMillis ? 'blocked' : undefined;
  }

  get #blockedMillis(): number {
    return Math.max(this.#limitMillis, MIN_BLOCKED_MILLIS);
  }
}

let thread: number | undefined;
let last = { atMillis: -Infinity, readMillis: 0 };

/** Returns the CPU time used by this thread and its running servers, in milliseconds. */
export function readOwnTime(maxAgeMillis = FRESH_MILLIS): number {
  const atMillis = wallMillis();
  if (atMillis - last.atMillis >= maxAgeMillis)
    last = { atMillis, readMillis: withRealFiles(() => processorMillisOf((thread ??= findSystemThread()))) };
  return last.readMillis;
}

/** The time limit for one run in the current thread. The clock starts when the object is created. */
export class TimeLimit {
  readonly #limitMillis: number;
  readonly #meter: TimeMeter;
  #readAtMillis = wallMillis();
  #checkedAtMillis = this.#readAtMillis;

  constructor(limitMillis: number) {
    this.#limitMillis = limitMillis;
    this.#meter = new TimeMeter(limitMillis, readOwnTime(FRESH_MILLIS + STALE_SHARE * limitMillis));
  }

  /** The CPU time used as of the last reading. */
  get usedMillis(): number {
    return this.#meter.usedMillis;
  }

  /** Takes a CPU time reading. The wall-clock time since the previous reading is capped at `maxPassedMillis`. */
  read(maxPassedMillis = Infinity): TimeoutCause | undefined {
    const passedMillis = wallMillis() - this.#readAtMillis;
    this.#readAtMillis += passedMillis;
    return this.#meter.add(readOwnTime(), Math.min(passedMillis, maxPassedMillis));
  }

  /**
   * Calls `work`, and throws SeedTimeoutError if its runs exceed the limit. `onCheck` is called between events and can
   * stop a run by throwing.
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
    const isDue = nowMillis - this.#readAtMillis >= readingIntervalMillis(this.#limitMillis);
    // Cap long gaps, since the whole process may have been suspended, for example with Ctrl-Z.
    const cause = isDue ? this.read(this.#limitMillis / 2) : undefined;
    if (cause !== undefined)
      throw new SeedTimeoutError(`${describeTimeout(cause, this.#limitMillis)}. ${describeStop(position())}`);
    onCheck();
    return isQuick;
  }
}

/** Names the options that raise the time limit. Only a scenario from a file can run in a test. */
export function nameLimitOptions(configuredBy: ConfiguredBy = 'file'): string {
  return configuredBy === 'file' ? '--seed-time, or with `seedLimitMillis` in a test' : '--seed-time';
}

function describeStop({ events, atMicros, awaited, configuredBy, describeBusiestLink }: Heartbeat): string {
  const waiting = awaited === undefined ? '' : `, while waiting for '${awaited}' to hold`;
  const remedy = `Give it more time with ${nameLimitOptions(configuredBy)}`;
  const stop = `The run was stopped after event ${events}, at ${formatMicros(atMicros)} of virtual time${waiting}`;
  return [stop, describeBusiestLink(), remedy].filter((sentence) => sentence !== undefined).join('. ');
}
