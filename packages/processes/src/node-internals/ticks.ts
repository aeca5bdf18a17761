/**
 * Runs `nextTick` and promise callbacks on demand. Node.js normally only runs them once the call stack is empty.
 */
import process from 'node:process';
import { runInNewContext } from 'node:vm';
import { required } from './private-parts.ts';

/**
 * Drains the tick and promise reaction queues, and reports unhandled rejections. Assumes that an error thrown in a tick
 * propagates out of this call, and that no reactions run if the caller is itself inside a reaction.
 */
export const runTicksAndReactions: () => void = takeMethod('_tickCallback');

/**
 * Resets Node's stack of async ids, which no public function does. Without the reset, Node.js aborts after an error in
 * a tick. This also emits `uncaughtException` on the real process, so pass an error that the realm's listener ignores.
 */
export const resetAsyncScopes: (ignored: unknown) => void = takeMethod('_fatalException');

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

/** Captures a method of `process` before a run can replace or patch that object. */
function takeMethod(name: string): any {
  return required(`process.${name}`, Reflect.get(process, name)).bind(process);
}

/** Whether `file` is Node's writable stream implementation. Assumes that the module keeps its name. */
export function isOfWritableStreams(file: string): boolean {
  return file === 'node:internal/streams/writable';
}

/** Whether a stack trace line comes from Node's promise hook dispatcher. Assumes that the module keeps its name. */
export function isOfPromiseHooks(line: string): boolean {
  return line.includes('node:internal/promise_hooks');
}
