/** Recognizes an error that an `EventEmitter` has thrown because nothing listens to its event `error`. */

/** Assumes that `emit` gives such an error a function under this symbol, which adds a line to its stack trace. */
const ENHANCER = 'kEnhanceStackBeforeInspector';

/** Returns the class of the emitter, or undefined for any other error. */
export function emitterOfError(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const key = Object.getOwnPropertySymbols(error).find(({ description }) => description === ENHANCER);
  const enhance: unknown = key && Reflect.get(error, key);
  if (typeof enhance !== 'function') return undefined;
  return /\nEmitted 'error' event on (\S+) instance/.exec(String(enhance()))?.[1] ?? 'EventEmitter';
}

/** Returns advice that continues the description of an uncaught error, or nothing for any other error. */
export function adviseErrorListener(error: unknown): string {
  const name = emitterOfError(error);
  if (name === undefined) return '';
  return `. It is an 'error' event of ${name}, which has no listener: add one with .on('error', …)`;
}
