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

/** Drops the running promise reaction and all that are queued. The code that started them continues. */
export function stopReactions(): void {
  const session = new inspector.Session();
  session.connect();
  session.post('Runtime.terminateExecution');
  session.disconnect();
}
