/**
 * Watches the async functions that the program file calls at its top level, as in `main()`. If one waits for something
 * that never happens, Node.js exits with 0, and the checks at its end never run.
 *
 * A stack trace tells such a call from other promises. The boot of a framework creates tens of thousands of those, while
 * modules load and in reactions. So only promises get one that are created while the top level is on the stack.
 */
import { inspect } from 'node:util';
import { watchReactions } from '../node-internals/promise-reactions.ts';
import { wholeStackOf, locateTopLevelCall } from '../source-positions.ts';

export class TopLevelCalls {
  readonly #file: string;
  readonly #calls: { readonly promise: Promise<unknown>; readonly place: string }[] = [];
  #isWatching = false;
  #isAtTopLevel = false;
  /** The last promise of the top level. Each `await` creates one, whose reaction resumes the module. */
  #lastPromise: Promise<unknown> | undefined = undefined;
  #unwatchReactions: Function | undefined = undefined;

  constructor(file: string) {
    this.#file = file;
  }

  start(): void {
    this.#isWatching = true;
  }

  /** Call this after each event. Only the event that starts the program is watched. */
  stop(): void {
    this.#isWatching = this.#isAtTopLevel = false;
    this.#unwatchReactions?.();
    this.#unwatchReactions = this.#lastPromise = undefined;
  }

  /** Call this for each new promise. `hook` is the function that V8 has called. */
  add(promise: Promise<unknown>, isChained: boolean, hook: Function): void {
    if (!this.#isAtTopLevel) return;
    this.#lastPromise = promise;
    const place = isChained ? undefined : locateTopLevelCall(wholeStackOf(hook), this.#file);
    if (place !== undefined) this.#calls.push({ promise, place });
  }

  /** Runs code of the program file, or the loading of another module. */
  run<Result>(isProgramFile: boolean, code: () => Result): Result {
    const wasAtTopLevel = this.#isAtTopLevel;
    this.#isAtTopLevel = isProgramFile && this.#isWatching;
    try {
      return code();
    } finally {
      this.#isAtTopLevel = wasAtTopLevel;
    }
  }

  /** Follows a program file that is an ES module through its imports and each top-level `await`. */
  followUntil(finished: Promise<unknown>): void {
    if (!this.#isWatching) return;
    this.#unwatchReactions ??= watchReactions((promise) => {
      this.#isAtTopLevel = promise !== undefined && promise === this.#lastPromise;
    });
    const stop = (): void => this.stop();
    finished.then(stop, stop);
  }

  /** Returns the line of a call that has not returned. */
  findPending(): string | undefined {
    return this.#calls.find(({ promise }) => /^Promise \{\s+<pending>/.test(inspect(promise, { depth: 0 })))?.place;
  }
}
