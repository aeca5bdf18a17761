// Captured before a test can install fake timers. Browsers lack `setImmediate`, but they don't run processes either.
// oxlint-disable-next-line eslint/no-restricted-globals -- outside of runs
const { setImmediate } = globalThis;

/**
 * Calls `body` directly from the event loop, rather than from a microtask (which is where code runs after `await`).
 *
 * Runs that include Node.js processes must start this way. Node.js can't drain the microtask queue from inside a
 * microtask, so the processes would hang at their first `await`.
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
