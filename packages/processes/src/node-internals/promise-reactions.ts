/**
 * Observes promises and can abort their reactions. Node.js runs reactions until the queue is empty, so a loop such as
 * `for (;;) await null` would otherwise hang the run.
 */
import inspector from 'node:inspector';
import { promiseHooks } from 'node:v8';

/**
 * Watches promise reactions: `then` callbacks, and code that resumes after an `await`. Calls `onReaction` with the
 * reaction's promise when one starts, and with no argument when it ends. Returns a function that stops watching.
 *
 * Assumes that V8 creates the reaction's promise as the last step of each `await`.
 */
export function watchReactions(onReaction: (promise?: Promise<unknown>) => void): Function {
  return promiseHooks.createHook({ before: onReaction, after: () => onReaction() });
}

/** Aborts the running promise reaction and drops all queued ones. The code that started them continues. */
export function stopReactions(): void {
  const session = new inspector.Session();
  session.connect();
  session.post('Runtime.terminateExecution');
  session.disconnect();
}
