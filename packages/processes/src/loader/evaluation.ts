/**
 * The evaluation of an ES module. Its compiled function awaits one import after the other. In Node.js, an import that
 * stops at a top-level await does not hold up the next one, but only the code of the importer. So each import resolves
 * once its module has started, and the last one also waits until all have finished.
 */
import type { Namespace } from './namespaces.ts';

export class Evaluation {
  /** Resolves once the module has run to its end, or waits for a top-level await. */
  readonly started: Promise<void>;
  /** Resolves at the end of the module. */
  finished: Promise<unknown> = Promise.resolve();
  #isRunning = false;
  #markStarted!: () => void;
  #fail!: (error: unknown) => void;
  #remainingImports = 0;
  readonly #unfinishedImports: Promise<unknown>[] = [];

  constructor() {
    this.started = new Promise((resolve, reject) => {
      this.#markStarted = resolve;
      this.#fail = reject;
    });
  }

  /** Calls the function of the module. It passes each of its `importCount` imports through `track`. */
  run(importCount: number, call: () => unknown): void {
    this.#remainingImports = importCount;
    this.#isRunning = true;
    this.finished = Promise.resolve(call());
    this.finished.then(() => {
      this.#isRunning = false;
      this.#markStarted();
    }, this.#fail);
    if (importCount === 0) this.#expectBody(Promise.resolve());
  }

  /** Notes that this module imports another one, which has started. */
  dependOn(other: Evaluation): void {
    if (other.#isRunning) this.#unfinishedImports.push(other.finished);
  }

  track(loading: Promise<Namespace>): Promise<Namespace> {
    this.#remainingImports -= 1;
    if (this.#remainingImports > 0) return loading;
    const ready = loading.then(async (namespace) => {
      if (this.#unfinishedImports.length === 0) return namespace;
      this.#markStarted();
      await Promise.all(this.#unfinishedImports);
      return namespace;
    });
    this.#expectBody(ready);
    return ready;
  }

  /** The code of the module runs in the first reaction to `ready`. If it has not ended two reactions later, it awaits. */
  #expectBody(ready: Promise<unknown>): void {
    ready
      .then(() => {})
      .then(() => {})
      .then(this.#markStarted, this.#fail);
  }
}
