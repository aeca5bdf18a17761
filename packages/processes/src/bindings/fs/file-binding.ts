/**
 * Node's own `fs` module runs on the functions of an internal binding. During a run, these functions use the files of the
 * running process instead. So everything above them behaves as in Node.js: streams, file handles, checks of arguments.
 *
 * Assumes that Node.js looks these functions up in the binding for each call, and passes a request or `kUsePromises` to
 * asynchronous ones. `system-calls.ts` assumes their parameters and results.
 */
import fs from 'node:fs';
import { notSimulated } from '../../errors/not-simulated.ts';
import { keepAsyncScope } from '../../guest/async-scope.ts';
import { findCurrentGuest, isProgramRunning } from '../../guest/current-guest.ts';
import type { Guest } from '../../guest/guest.ts';
import { ProcessEnded } from '../../guest/process-ended.ts';
import { binding } from '../../node-internals/private-parts.ts';
import { isPath } from '../../paths/paths.ts';
import { SystemCalls, systemCallsOf } from './system-calls.ts';

type Call = (...args: any[]) => unknown;
type CallBack = (error: unknown, result?: unknown) => void;

/** What a request of `fs.readFile` carries. */
export interface ReadFileContext {
  readonly callback: CallBack;
  readonly encoding: BufferEncoding | null;
  readonly signal: AbortSignal | undefined;
}

interface FileBinding {
  /** The object that carries the callback of a call. */
  readonly FSReqCallback: new () => { oncomplete: CallBack };
  /** Takes its place in calls that return a promise. */
  readonly kUsePromises: symbol;
}

export const fileBinding = binding<FileBinding & Record<string, Call>>('fs', 'FSReqCallback', 'kUsePromises');
const { FSReqCallback, kUsePromises } = fileBinding;

/** The calls that native code checks for a valid descriptor. */
const DESCRIPTOR_CALLS: ReadonlySet<string> = new Set(['close', 'fchmod', 'fchown', 'fdatasync', 'fstat', 'fsync']);

/** The calls that native code checks for a valid mode, with its position. */
const MODE_POSITIONS: ReadonlyMap<string, number> = new Map([
  ['access', 1],
  ['copyFile', 2],
]);

const refuseInExpose = notSimulated('using files in a function of expose()', 'expose a value in memory');

/** Returns the process whose files a call uses, or null for the real files. */
export function findFileOwner(): Guest | null {
  const guest = findCurrentGuest();
  return guest === null && isProgramRunning() ? refuseInExpose() : guest;
}

/** Runs `call` like a thread of Node's pool. */
function startCall(guest: Guest, call: () => unknown, callBack: CallBack): void {
  guest.threadPool.call(() => {
    let result: unknown;
    try {
      result = call();
    } catch (error) {
      if (error instanceof ProcessEnded) throw error;
      callBack(error);
      return;
    }
    callBack(null, result);
  });
}

export function runInThreadPool<Result>(guest: Guest, call: () => Result): Promise<Result> {
  return new Promise((resolve, reject) =>
    startCall(guest, call, (error, result) => (error === null ? resolve(result as Result) : reject(error))),
  );
}

/** Whether the native function accepts the arguments. It throws the right error for all others. */
function areValid(name: string, args: readonly unknown[]): boolean {
  const [target] = args;
  const mode = args[MODE_POSITIONS.get(name) ?? -1];
  return (
    ((isPath(target) && !DESCRIPTOR_CALLS.has(name)) || isIntegerUpTo(2 ** 31 - 1, target)) &&
    isIntegerUpTo(7, mode ?? 0)
  );
}

function isIntegerUpTo(most: number, value: unknown): boolean {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= most;
}

/**
 * Completes `fs.readFile`, which has kept the functions of the binding from before the run. It opens the file itself, or
 * asks for the length of an open one.
 */
export function finishReadFile(
  guest: Guest,
  [file, flag]: any[],
  { callback, encoding, signal }: ReadFileContext,
): void {
  const result =
    typeof file === 'number'
      ? runInThreadPool(guest, () => fs.readFileSync(file, encoding))
      : fs.promises.readFile(file, { encoding, flag, signal });
  // In a tick, so that an error of the callback is not a rejected promise.
  result.then(
    (data) => process.nextTick(callback, null, data),
    (error: unknown) => process.nextTick(callback, error),
  );
}

function simulate(name: string): Call {
  const original = fileBinding[name]!;
  return (...args) => {
    const guest = findFileOwner();
    if (guest === null) return original(...args);
    // Lets the native function throw its error. It gets no path, in case it accepts the other arguments.
    if (!areValid(name, args))
      return original(MODE_POSITIONS.has(name) && isPath(args[0]) ? '' : args[0], ...args.slice(1));
    const calls = systemCallsOf(guest);
    const stack = name === 'open' || name === 'openFileHandle' ? calls.stackOfOpen() : undefined;
    const followed = (body: () => unknown): (() => unknown) => guest.listener.files?.follow(body) ?? body;
    const call = followed(() => {
      const result = (calls as unknown as Record<string, Call>)[name]!(...args);
      if (stack !== undefined) calls.announceOpen((result as { fd?: number }).fd ?? (result as number), stack);
      return result;
    });
    const position = args.findIndex((arg) => arg === kUsePromises || arg instanceof FSReqCallback);
    if (position < 0) return call();
    const request = args[position];
    if (request.context !== undefined) return finishReadFile(guest, args, request.context);
    args[position] = undefined;
    const start = (callBack: CallBack): void => {
      if (name !== 'fsync' && name !== 'fdatasync') startCall(guest, call, callBack);
      else
        startCall(
          guest,
          followed(() => calls.syncLater(args[0], callBack)),
          (error) => error !== null && callBack(error),
        );
    };
    if (request === kUsePromises)
      return new Promise((resolve, reject) =>
        start((error, result) => (error === null ? resolve(result) : reject(error))),
      );
    const inScope = keepAsyncScope(guest, 'FSREQCALLBACK');
    start((error, result) => inScope(request.oncomplete, request, result === undefined ? [error] : [error, result]));
    return undefined;
  };
}

/** The functions of the binding that access files. Outside of processes, they access the real ones. */
export const SIMULATED_FILE_CALLS: Readonly<Record<string, Call>> = Object.fromEntries(
  Object.getOwnPropertyNames(SystemCalls.prototype)
    .filter((name) => name !== 'constructor' && name in fileBinding)
    .map((name) => [name, simulate(name)]),
);
