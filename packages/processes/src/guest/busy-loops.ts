/**
 * Detects processes that spin in a loop or keep rescheduling themselves without ever waiting for a message or timer.
 * The process's listener decides whether to terminate it.
 */
import type { CheckLoop } from '../instrumentation/loop-counters.ts';
import { stopReactions } from '../node-internals/promise-reactions.ts';
import { findCurrentGuest } from './current-guest.ts';
import type { BusyStep } from './guest-listener.ts';
import type { Guest } from './guest.ts';
import { ProcessEnded } from './process-ended.ts';

/** How many consecutive immediates, microtasks or ticks it takes for a process to count as busy. */
const MAX_TURNS = 100_000;
/** How many promises a process can create without waiting. This is high, as code may create one per line of a file. */
const MAX_PROMISES = 1_000_000;
/** How many iterations a single loop can run before it is treated as infinite. */
const MAX_ITERATIONS = 100_000_000;

export const checkLoop: CheckLoop = (iterations) => findCurrentGuest()?.busyLoops.checkIterations(iterations);

export class BusyLoops {
  readonly #guest: Guest;
  #turns = 0;
  #promises = 0;
  #hasStoppedReaction = false;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  /** Resets the counts. Call this for every external event, such as a message or a timer. */
  reset(): void {
    this.#turns = 0;
    this.#promises = 0;
  }

  /** Counts a scheduled callback. Throws ProcessEnded if the process is terminated for scheduling too many. */
  countTurn(kind: 'immediates' | 'microtasks' | 'ticks'): void {
    this.#turns += 1;
    if (this.#turns > MAX_TURNS && this.#isStopped(kind, MAX_TURNS)) throw new ProcessEnded();
  }

  /**
   * Counts a new promise. If the process is terminated for creating too many, this aborts its promise callbacks,
   * because throwing an error wouldn't end an `await` loop.
   */
  countPromise(): void {
    this.#promises += 1;
    if (this.#promises <= MAX_PROMISES || this.#guest.isDead || !this.#isStopped('promises', MAX_PROMISES)) return;
    this.#hasStoppedReaction = true;
    stopReactions();
  }

  /** Checks a loop's iteration count. Also breaks loops in a dead process, which may have caught `ProcessEnded`. */
  checkIterations(iterations: number): void {
    if (this.#guest.isDead) throw new ProcessEnded();
    if (iterations > MAX_ITERATIONS && this.#isStopped('iterations', MAX_ITERATIONS)) throw new ProcessEnded();
  }

  #isStopped(step: BusyStep, limit: number): boolean {
    return this.#guest.listener.onBusy?.(step, limit) === true;
  }

  /** Throws if `countPromise` aborted a promise callback, so that Node.js cleans up as it does after any exception. */
  checkReactions(): void {
    if (!this.#hasStoppedReaction) return;
    this.#hasStoppedReaction = false;
    throw new ProcessEnded();
  }
}
