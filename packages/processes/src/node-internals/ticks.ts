/**
 * Runs `nextTick` and promise callbacks on demand. Node.js normally only runs them once the call stack is empty.
 */
import process from 'node:process';
import { runInNewContext } from 'node:vm';
import { findInLoader } from './loader-variables.ts';
import { required } from './private-parts.ts';

/**
 * Drains the tick and promise reaction queues, and reports unhandled rejections. Assumes that an error thrown in a tick
 * propagates out of this call, and that no reactions run if the caller is itself inside a reaction.
 */
export const runTicksAndReactions: () => void = required(
  'process._tickCallback',
  Reflect.get(process, '_tickCallback'),
).bind(process);

/**
 * Exits the async scopes that an error in a tick has interrupted, which no public function does. Node.js aborts if any
 * are left over. Assumes that `process._fatalException` still takes the same steps after a handled error.
 */
export function resetAsyncScopes(): void {
  const ids = findInLoader('requireBuiltin')('internal/async_hooks');
  ids.clearDefaultTriggerAsyncId();
  while (ids.afterHooksExist() && ids.executionAsyncId() !== 0 && ids.hasAsyncIdStack())
    ids.emitAfter(ids.executionAsyncId());
  ids.clearAsyncIdStack();
}

/** The values of all `AsyncLocalStorage` instances, which V8 keeps in a single slot. */
interface ContextFrames {
  current(): unknown;
  set(frame: unknown): void;
}

let frames: ContextFrames | undefined;

/** Returns Node's `AsyncContextFrame`. Assumes that its module keeps its name, and these two methods. */
export function contextFrames(): ContextFrames {
  return (frames ??= findInLoader('requireBuiltin')('internal/async_context_frame'));
}

/** How long queued `nextTick` and promise callbacks can run, in real time, before they are assumed to hang. */
const DRAIN_MILLIS = 500;

/**
 * Calls `drain`, which runs ticks and promise reactions. If one of them hangs, terminates it and returns false. Assumes
 * that Node.js drops a terminated tick, and that V8 drops all reactions queued behind a terminated one.
 */
export function endsSoon(drain: () => void): boolean {
  try {
    runInNewContext('drain()', { drain }, { timeout: DRAIN_MILLIS });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    return false;
  }
}

/** Whether `file` is Node's writable stream implementation. Assumes that the module keeps its name. */
export function isOfWritableStreams(file: string): boolean {
  return file === 'node:internal/streams/writable';
}

/** Whether a stack trace line comes from Node's promise hook dispatcher. Assumes that the module keeps its name. */
export function isOfPromiseHooks(line: string): boolean {
  return line.includes('node:internal/promise_hooks');
}
