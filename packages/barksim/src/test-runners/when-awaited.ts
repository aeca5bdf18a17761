/** Fails a test that forgets to await its result. Otherwise it would pass before any seed had run. */

/**
 * Returns a promise that starts `work` when it is awaited. If that doesn't happen before the next turn of the event
 * loop, Node.js reports an unhandled rejection that points to the call.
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
