/** Recognizes errors that an `EventEmitter` threw because it had no `error` listener. */

/** The symbol under which Node's `emit` stores a function that adds "Emitted 'error' event on …" to a stack trace. */
const ENHANCER = 'kEnhanceStackBeforeInspector';

/** Returns the emitter's class name, or undefined if the error isn't an unhandled `error` event. */
export function emitterOfError(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const key = Object.getOwnPropertySymbols(error).find(({ description }) => description === ENHANCER);
  const enhance: unknown = key && Reflect.get(error, key);
  if (typeof enhance !== 'function') return undefined;
  return /\nEmitted 'error' event on (\S+) instance/.exec(String(enhance()))?.[1] ?? 'EventEmitter';
}

/** Returns advice to append to the description of an unhandled `error` event, or an empty string for other errors. */
export function adviseErrorListener(error: unknown): string {
  const name = emitterOfError(error);
  if (name === undefined) return '';
  return `. ${name} emitted this as an 'error' event, but has no listener: add one with .on('error', …)`;
}
