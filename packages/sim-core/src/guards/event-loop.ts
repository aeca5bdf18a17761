// Taken before a test installs fake timers. Browsers have none, and run no processes.
// oxlint-disable-next-line eslint/no-restricted-globals -- outside of runs
const { setImmediate } = globalThis;

/**
 * Calls `body` from the event loop, outside of promise reactions: after `await`, the caller is in one.
 *
 * Runs with Node.js processes must start this way. While a promise reaction runs, Node.js does not execute others, so
 * the processes would stop at their first `await`.
 */
export function callFromEventLoop<T>(body: () => T): Promise<T> {
  // oxlint-disable-next-line eslint/no-restricted-globals -- outside of runs
  return new Promise((resolve, reject) => {
    setImmediate(() => {
      try {
        resolve(body());
      } catch (error) {
        reject(error as Error);
      }
    });
  });
}
