/** The part of `process/retries-subside` that finds retries without a delay. */
import { formatMicros, MILLISECOND, type Micros } from '@barksim/sim-core';
import { at, inFile } from '../watch/places.ts';
import type { Resource } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** A retry that waits less than this counts as immediate. */
const SHORTEST_DELAY: Micros = 5 * MILLISECOND;
/** The number of consecutive immediate retries that violates the rule. No reasonable retry limit is this high. */
const MAX_ATTEMPTS = 200;

/** A series of attempts on one server, each made immediately after the previous one finished. */
interface Streak {
  /** When the last attempt finished. Cleared when the next one starts. */
  outcomeMicros: Micros | undefined;
  hasFailed: boolean;
  startMicros: Micros;
  failures: number;
}

export class TightLoops {
  readonly #watched: WatchedProcess;
  readonly #streaks = new Map<string, Streak>();
  #lastWakeUpMicros: Micros = -1;

  constructor(watched: WatchedProcess) {
    this.#watched = watched;
  }

  /** Records that a timer fired, so that the next retry doesn't count as immediate. Ignores very short timers. */
  noteTimer(delayMicros: Micros): void {
    if (delayMicros >= SHORTEST_DELAY) this.#lastWakeUpMicros = this.#watched.clock.eventMicros;
  }

  noteAttempt({ target }: Resource): void {
    const streak = this.#streaks.get(target);
    if (streak?.outcomeMicros === undefined) return;
    const { requests, clock } = this.#watched;
    // A timer or a new request may have caused the attempt.
    const lastCauseMicros = Math.max(this.#lastWakeUpMicros, requests.lastReceivedMicros);
    const isAtOnce =
      clock.eventMicros - streak.outcomeMicros < SHORTEST_DELAY && lastCauseMicros < streak.outcomeMicros;
    streak.outcomeMicros = undefined;
    // Halve the count rather than resetting it, so that an unrelated heartbeat timer can't hide the loop.
    if (streak.hasFailed) streak.failures = isAtOnce ? streak.failures + 1 : Math.floor(streak.failures / 2);
  }

  /** Records the result of an attempt. `failure` describes the error, if there was one. */
  noteOutcome({ target, site }: Resource, failure: string | undefined): void {
    const now = this.#watched.clock.eventMicros;
    const hasFailed = failure !== undefined;
    const earlier = hasFailed ? this.#streaks.get(target) : undefined;
    const failures = earlier?.failures ?? 0;
    const streak = { outcomeMicros: now, hasFailed, failures, startMicros: failures > 0 ? earlier!.startMicros : now };
    this.#streaks.set(target, streak);
    if (streak.failures < MAX_ATTEMPTS) return;
    const seen =
      `${this.#watched.hostName} has tried ${target}${at(site.place)} ${MAX_ATTEMPTS} times ` +
      `in ${formatMicros(now - streak.startMicros)} without a pause, and keeps getting ${failure}. ` +
      'Wait before each retry, and double the wait each time';
    this.#watched.reportAndRestart({
      rule: 'process/retries-subside',
      subject: `retries without a pause${inFile(site.place)}`,
      expected: 'a process waits before it repeats a call that keeps failing',
      seen,
    });
  }
}
