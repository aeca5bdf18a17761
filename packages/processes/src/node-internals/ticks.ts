/** Runs ticks and promise reactions in the middle of a call. Node.js runs them only when the stack is empty. */
import process from 'node:process';
import { runInNewContext } from 'node:vm';
import { required } from './private-parts.ts';

/**
 * Runs ticks and promise reactions until none is left, and reports unhandled rejections. Assumes that an error of a tick
 * leaves this call, and that the call runs no reactions if the caller is in one.
 */
export const runTicksAndReactions: () => void = takeMethod('_tickCallback');

/**
 * Emits `uncaughtException` on the real process. Assumes that it also resets Node's stack of async ids, without which
 * Node.js aborts after an error in a tick. No public function does that.
 */
export const handleFatalError: (error: unknown, isFromPromise: boolean) => boolean = takeMethod('_fatalException');

/** In wall-clock time. A call that is only slow is repeated. */
const DRAIN_MILLIS = 500;

/**
 * Calls `drain`, which runs ticks and promise reactions, and terminates it if one of them loops. Returns false then.
 * Assumes that Node.js drops such a tick, and that V8 drops all reactions after such a reaction.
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

/** Takes it before a run replaces or patches the process object. */
function takeMethod(name: string): any {
  return required(`process.${name}`, Reflect.get(process, name)).bind(process);
}

/** Whether a file is that of Node's writable streams. Assumes the name of its module. */
export function isOfWritableStreams(file: string): boolean {
  return file === 'node:internal/streams/writable';
}

/** Whether a line of a stack trace is from Node's call of a promise hook. Assumes the name of its module. */
export function isOfPromiseHooks(line: string): boolean {
  return line.includes('node:internal/promise_hooks');
}
