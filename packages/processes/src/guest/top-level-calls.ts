/**
 * Tracks the async functions that the program file calls at its top level, as in `main()`. If one of them waits
 * forever, Node.js exits with code 0 and any assertions at the end of the function never run.
 *
 * Telling these calls apart from other promises takes a stack trace. A framework can create tens of thousands of
 * promises at startup, so we only capture one while top-level code is running.
 */
import { inspect } from 'node:util';
import { watchReactions } from '../node-internals/promise-reactions.ts';
import { wholeStackOf, locateTopLevelCall } from '../source-positions.ts';

export class TopLevelCalls {
  readonly #file: string;
  readonly #calls: { readonly promise: Promise<unknown>; readonly place: string }[] = [];
  #isWatching = false;
  #isAtTopLevel = false;
  /** The last promise that top-level code created. Each `await` creates one, whose reaction resumes the module. */
  #lastPromise: Promise<unknown> | undefined = undefined;
  #unwatchReactions: Function | undefined = undefined;

  constructor(file: string) {
    this.#file = file;
  }

  start(): void {
    this.#isWatching = true;
  }

  /** Stops tracking promises. It is called at the end of every event, so tracking never outlasts program startup. */
  stop(): void {
    this.#isWatching = this.#isAtTopLevel = false;
    this.#unwatchReactions?.();
    this.#unwatchReactions = this.#lastPromise = undefined;
  }

  /** Remembers a new promise if it came from a top-level call. `hook` is the promise hook that V8 called. */
  add(promise: Promise<unknown>, isChained: boolean, hook: Function): void {
    if (!this.#isAtTopLevel) return;
    this.#lastPromise = promise;
    const place = isChained ? undefined : locateTopLevelCall(wholeStackOf(hook), this.#file);
    if (place !== undefined) this.#calls.push({ promise, place });
  }

  /** Evaluates a module, tracking its promises only if it is the program file. */
  run<Result>(isProgramFile: boolean, code: () => Result): Result {
    const wasAtTopLevel = this.#isAtTopLevel;
    this.#isAtTopLevel = isProgramFile && this.#isWatching;
    try {
      return code();
    } finally {
      this.#isAtTopLevel = wasAtTopLevel;
    }
  }

  /** Keeps tracking an ES module program across its imports and each top-level `await`. */
  followUntil(finished: Promise<unknown>): void {
    if (!this.#isWatching) return;
    this.#unwatchReactions ??= watchReactions((promise) => {
      this.#isAtTopLevel = promise !== undefined && promise === this.#lastPromise;
    });
    const stop = (): void => this.stop();
    finished.then(stop, stop);
  }

  /** Returns the source location of a call that is still pending, if any. */
  findPending(): string | undefined {
    return this.#calls.find(({ promise }) => /^Promise \{\s+<pending>/.test(inspect(promise, { depth: 0 })))?.place;
  }
}
