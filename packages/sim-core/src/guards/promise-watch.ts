/**
 * Detects promises that are created during a strict run. An async function that a handler calls could finish after the
 * run. Guards catch `then`, but not `await`. Node reports every new promise; other platforms only have the guard.
 */

interface V8Module {
  readonly promiseHooks?: { onInit(hook: () => void): () => void };
}

interface Platform {
  readonly process?: { getBuiltinModule?(name: string): unknown };
}

let stop: (() => void) | undefined;
let site: string | undefined;

function v8(): V8Module | undefined {
  // oxlint-disable-next-line eslint/no-restricted-globals -- read as a property, because some platforms have no process
  return (globalThis as Platform).process?.getBuiltinModule?.('node:v8') as V8Module | undefined;
}

/** Read when this module is loaded, because the strict guards forbid `getBuiltinModule`. */
const promiseHooks = v8()?.promiseHooks;

export function watchPromises(): void {
  stop ??= promiseHooks?.onInit(() => {
    site ??= new Error('a promise was created').stack ?? '';
  });
}

export function unwatchPromises(): void {
  stop?.();
  stop = undefined;
  site = undefined;
}

/** Returns the stack trace of the first promise since the last call, or undefined if there was none. */
export function takePromise(): string | undefined {
  const taken = site;
  site = undefined;
  return taken;
}
