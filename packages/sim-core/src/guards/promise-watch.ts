/**
 * Detects promises created during a strict run, because an async function called by a handler could outlive the run.
 * Patching `then` doesn't catch `await`, so this uses Node's promise hooks. Other platforms only detect `then`.
 */

let stop: Function | undefined;
let site: string | undefined;

/** V8's promise hooks. They are looked up at load time, because strict runs forbid `getBuiltinModule`. */
// oxlint-disable-next-line eslint/no-restricted-globals -- read as a property, because some platforms have no process
const promiseHooks = globalThis.process?.getBuiltinModule?.('node:v8')?.promiseHooks;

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
