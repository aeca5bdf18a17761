/** Runs ticks and promise reactions in the middle of a call. Node.js runs them only when the stack is empty. */
import process from 'node:process';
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
