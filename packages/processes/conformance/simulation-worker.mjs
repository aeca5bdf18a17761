// @ts-check
/**
 * Simulates test files one at a time in a child process. Some tests modify modules that simulated processes share, so a
 * failing file is retried in a fresh child process.
 */
import { fork } from 'node:child_process';

const LIMIT_MILLIS = 60_000;

export class SimulationWorker {
  #suite;
  /** @type {import('node:child_process').ChildProcess | undefined} */
  #child = undefined;

  /** @param {string} suite */
  constructor(suite) {
    this.#suite = suite;
  }

  /**
   * @param {string} file
   * @param {boolean} isImpossible whether the file is expected to fail, in which case it isn't retried
   * @returns {Promise<string | undefined>} the failure, or undefined if the file passed
   */
  async run(file, isImpossible = false) {
    const isFresh = this.#child === undefined;
    const failure = await this.#runOnce(file);
    if (failure === undefined || isImpossible) return failure;
    this.stop();
    return isFresh ? failure : this.run(file);
  }

  /**
   * @param {string} file
   * @returns {Promise<string | undefined>}
   */
  #runOnce(file) {
    const child = (this.#child ??= fork(new URL('simulate-files.mjs', import.meta.url), [this.#suite], {
      execArgv: ['--expose-gc'],
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    }));
    return new Promise((resolve) => {
      /** @param {string | undefined} failure */
      const finish = (failure) => {
        clearTimeout(limit);
        child.removeAllListeners();
        resolve(failure);
      };
      const limit = setTimeout(() => {
        child.kill('SIGKILL');
        finish(`no result after ${LIMIT_MILLIS / 1_000} s of wall-clock time`);
      }, LIMIT_MILLIS);
      child.once('message', (/** @type {{ failure?: string }} */ { failure }) => finish(failure));
      child.once('exit', (code, signal) => finish(`the simulator process exited with ${signal ?? code}`));
      child.send(file);
    });
  }

  stop() {
    this.#child?.kill();
    this.#child = undefined;
  }
}
