/**
 * Tracks the evaluation of an ES module, whose compiled function awaits its imports one by one. In Node.js, an import
 * that is suspended at a top-level await delays the importer's body, but not the next import. To match that, each
 * import resolves as soon as its module has started, and the last one also waits for all of them to finish.
 */
import type { Namespace } from './namespaces.ts';

export class Evaluation {
  /** Resolves once the module has finished or is suspended at a top-level await. */
  readonly started: Promise<void>;
  /** Resolves once the module has finished. */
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

  /** Calls the module's function, which must pass each of its `importCount` imports through `track`. */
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

  /** Records that this module imports `other`, which has already started. */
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

  /**
   * Resolves `started` three microtasks after `ready`. By then, the module's body has finished or hit an `await`.
   */
  #expectBody(ready: Promise<unknown>): void {
    ready
      .then(() => {})
      .then(() => {})
      .then(this.#markStarted, this.#fail);
  }
}
