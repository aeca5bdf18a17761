/**
 * Watches promises, and stops their reactions. Node.js runs reactions until none is left. A loop such as
 * `for (;;) await null` would therefore block the run.
 */
import inspector from 'node:inspector';
import { promiseHooks } from 'node:v8';

let stopWatching: Function | undefined;

/** Calls `onPromise` for each new promise, and the one that it is chained to. */
export function watchPromises(
  onPromise: (promise: Promise<unknown>, parent: Promise<unknown> | undefined) => void,
): void {
  stopWatching = promiseHooks.onInit(onPromise);
}

export function unwatchPromises(): void {
  stopWatching?.();
}

/**
 * Calls `onReaction` with the promise of each reaction that starts, and without one when it ends. Returns a function that
 * stops this. Assumes that V8 creates such a promise as the last step of each `await`.
 */
export function watchReactions(onReaction: (promise?: Promise<unknown>) => void): Function {
  return promiseHooks.createHook({ before: onReaction, after: () => onReaction() });
}

/** Drops the running promise reaction and all that are queued. The code that started them continues. */
export function stopReactions(): void {
  const session = new inspector.Session();
  session.connect();
  session.post('Runtime.terminateExecution');
  session.disconnect();
}
