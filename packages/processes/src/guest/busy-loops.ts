/** Detects processes that loop, or do nothing but call themselves. They would never wait for a message or a timer. */
import { inFile } from '../checks/suspicion.ts';
import type { CheckLoop } from '../loader/loop-counters.ts';
import { currentStack, locateCall, locateCaller } from '../loader/source-positions.ts';
import { stopReactions } from '../realm/promise-reactions.ts';
import { findCurrentGuest } from './current-guest.ts';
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

  /** Reports a violation and ends the process if it is busy. */
  countTurn(kind: 'immediates' | 'microtasks' | 'ticks'): void {
    this.#turns += 1;
    if (this.#turns <= MAX_TURNS || !this.#isOn) return;
    this.#report(`${MAX_TURNS} ${kind} in a row, set at`);
    throw new ProcessEnded();
  }

  /** The same for promises. An error would not stop code that awaits in a loop. */
  countPromise(): void {
    this.#promises += 1;
    if (this.#promises <= MAX_PROMISES || this.#guest.isDead || !this.#isOn) return;
    this.#report(`${MAX_PROMISES} promises in a row, created at`);
    this.#hasStoppedReaction = true;
    stopReactions();
  }

  /** The same for a loop. Also ends the loops of a dead process, which may catch the error that has ended it. */
  checkIterations(iterations: number): void {
    if (this.#guest.isDead) throw new ProcessEnded();
    if (iterations <= MAX_ITERATIONS || !this.#isOn) return;
    this.#report(`${MAX_ITERATIONS} iterations of the loop at`, locateCall);
    throw new ProcessEnded();
  }

  get #isOn(): boolean {
    return this.#guest.options.isOn?.('process/no-busy-loop') !== false;
  }

  #report(seen: string, locate = locateCaller): void {
    const place = locate(currentStack());
    this.#guest.reportAndRestart({
      rule: 'process/no-busy-loop',
      subject: `loops${inFile(place)}`,
      expected: 'the process waits for an event',
      seen: `${seen} ${place ?? 'an unknown place'}`,
    });
  }

  /** Throws if a promise reaction was stopped. Node.js must handle this like an error: it still counts the reaction. */
  checkReactions(): void {
    if (!this.#hasStoppedReaction) return;
    this.#hasStoppedReaction = false;
    throw new ProcessEnded();
  }
}
