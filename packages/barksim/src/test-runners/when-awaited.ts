/** Makes a test fail if it does not wait for a result. Otherwise it would pass before any seed has run. */

/**
 * Returns a promise that starts `work` when the caller awaits it. If the caller does not do so before the next turn of
 * the event loop, Node.js reports an unhandled rejection with the line of the call.
 */
export function whenAwaited(work: () => Promise<void>): Promise<void> {
  const forgotten = Promise.reject(
    new Error('the result of assertHolds was not awaited, so nothing was tested: write `await assertHolds(…)`'),
  );
  let started: Promise<void> | undefined;
  const start = (): Promise<void> => (started ??= forgotten.catch(work));
  return {
    // oxlint-disable-next-line unicorn/no-thenable -- `await` does not call the method of a native promise
    then: (onPass, onFailure) => start().then(onPass, onFailure),
    catch: (onFailure) => start().catch(onFailure),
    finally: (onEnd) => start().finally(onEnd),
    [Symbol.toStringTag]: 'Promise',
  };
}
