/** Recognizes an error that an `EventEmitter` has thrown because nothing listens to its event `error`. */

/** Assumes that `emit` gives such an error a function under this symbol, which adds a line to its stack trace. */
const ENHANCER = 'kEnhanceStackBeforeInspector';

/** Returns advice that continues the description of an uncaught error, or nothing for any other error. */
export function adviseErrorListener(error: unknown): string {
  if (!(error instanceof Error)) return '';
  const key = Object.getOwnPropertySymbols(error).find(({ description }) => description === ENHANCER);
  const enhance: unknown = key && Reflect.get(error, key);
  if (typeof enhance !== 'function') return '';
  const name = /\nEmitted 'error' event on (\S+) instance/.exec(String(enhance()))?.[1] ?? 'EventEmitter';
  return `. It is an 'error' event of ${name}, which has no listener: add one with .on('error', …)`;
}
