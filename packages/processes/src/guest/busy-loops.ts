/**
 * Detects processes that loop, or do nothing but call themselves. They would never wait for a message or a timer. The
 * listener of the process decides whether that ends it.
 */
import type { CheckLoop } from '../instrumentation/loop-counters.ts';
import { stopReactions } from '../node-internals/promise-reactions.ts';
import { findCurrentGuest } from './current-guest.ts';
import type { BusyStep } from './guest-listener.ts';
import type { Guest } from './guest.ts';
import { ProcessEnded } from './process-ended.ts';

/** Number of immediates, microtasks or ticks in a row after which a process counts as busy. */
const MAX_TURNS = 100_000;
/** The same for promises. A single event may create many, for example for the lines of a large file. */
const MAX_PROMISES = 1_000_000;
/** The same for the iterations of one loop. */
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

  /** Call this for each event from outside, such as a message or a timer. */
  reset(): void {
    this.#turns = 0;
    this.#promises = 0;
  }

  /** Throws if the process is busy, and its listener has ended it. */
  countTurn(kind: 'immediates' | 'microtasks' | 'ticks'): void {
    this.#turns += 1;
    if (this.#turns > MAX_TURNS && this.#isStopped(kind, MAX_TURNS)) throw new ProcessEnded();
  }

  /** The same for promises. An error would not stop code that awaits in a loop. */
  countPromise(): void {
    this.#promises += 1;
    if (this.#promises <= MAX_PROMISES || this.#guest.isDead || !this.#isStopped('promises', MAX_PROMISES)) return;
    this.#hasStoppedReaction = true;
    stopReactions();
  }

  /** The same for a loop. Also ends the loops of a dead process, which may catch the error that has ended it. */
  checkIterations(iterations: number): void {
    if (this.#guest.isDead) throw new ProcessEnded();
    if (iterations > MAX_ITERATIONS && this.#isStopped('iterations', MAX_ITERATIONS)) throw new ProcessEnded();
  }

  #isStopped(step: BusyStep, limit: number): boolean {
    return this.#guest.listener.onBusy?.(step, limit) === true;
  }

  /** Throws if a promise reaction was stopped. Node.js must handle this like an error: it still counts the reaction. */
  checkReactions(): void {
    if (!this.#hasStoppedReaction) return;
    this.#hasStoppedReaction = false;
    throw new ProcessEnded();
  }
}
