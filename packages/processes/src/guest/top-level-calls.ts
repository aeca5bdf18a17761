/**
 * Watches the async functions that the program file calls at its top level, as in `main()`. If one waits for something
 * that never happens, Node.js exits with 0, and the checks at its end never run.
 */
import { inspect } from 'node:util';
import { wholeStackOf, locateTopLevelCall } from '../source-positions.ts';

/** The boot of a framework creates tens of thousands of promises, and a stack trace for each would take seconds. */
const MAX_STACK_TRACES = 300;

export class TopLevelCalls {
  readonly #file: string;
  readonly #calls: { readonly promise: Promise<unknown>; readonly place: string }[] = [];
  /** Only the event that starts the program is watched. */
  isWatching = false;
  #isImporting = false;
  #requireDepth = 0;
  #stackTraces = 0;

  constructor(file: string) {
    this.#file = file;
  }

  /** Call this for each new promise that is not chained to another one. `hook` is the function that V8 has called. */
  add(promise: Promise<unknown>, hook: Function): void {
    if (!this.isWatching || this.#isImporting || this.#requireDepth > 0) return;
    if (this.#stackTraces === MAX_STACK_TRACES) return;
    this.#stackTraces += 1;
    const place = locateTopLevelCall(wholeStackOf(hook), this.#file);
    if (place !== undefined) this.#calls.push({ promise, place });
  }

  /** Loads an import of the program file, whose own code waits meanwhile. Large packages create many promises. */
  async ignore<Result>(load: () => Promise<Result>): Promise<Result> {
    this.#isImporting = true;
    try {
      return await load();
    } finally {
      this.#isImporting = false;
    }
  }

  /** The same for `require`. */
  ignoreRequired<Result>(load: () => Result): Result {
    this.#requireDepth += 1;
    try {
      return load();
    } finally {
      this.#requireDepth -= 1;
    }
  }

  /** Returns the line of a call that has not returned. */
  findPending(): string | undefined {
    return this.#calls.find(({ promise }) => /^Promise \{\s+<pending>/.test(inspect(promise, { depth: 0 })))?.place;
  }
}
