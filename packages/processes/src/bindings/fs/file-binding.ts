/**
 * Node's `fs` module is built on an internal binding. During a run, the binding's functions operate on the current
 * process's simulated files, so everything above them (streams, file handles, argument validation) behaves exactly as
 * in Node.js.
 *
 * Assumes that Node.js looks these functions up on every call, and passes a request or `kUsePromises` to the
 * asynchronous ones. `system-calls.ts` also depends on their signatures.
 */
import { notSimulated } from '../../errors/not-simulated.ts';
import { AsyncScope } from '../../guest/async-scope.ts';
import { findCurrentGuest, isProgramRunning } from '../../guest/current-guest.ts';
import type { Guest } from '../../guest/guest.ts';
import { ProcessEnded } from '../../guest/process-ended.ts';
import { binding } from '../../node-internals/private-parts.ts';
import { isPath } from '../../paths/paths.ts';
import { fs } from '../linux-modules.ts';
import { SystemCalls, systemCallsOf } from './system-calls.ts';

type Call = (...args: any[]) => unknown;
type CallBack = (error: unknown, result?: unknown) => void;

/** The context that `fs.readFile` attaches to its request. */
export interface ReadFileContext {
  readonly callback: CallBack;
  readonly encoding: BufferEncoding | null;
  readonly signal: AbortSignal | undefined;
}

interface FileBinding {
  /** The request object that holds an asynchronous call's callback. */
  readonly FSReqCallback: new () => { oncomplete: CallBack };
  /** Passed instead of a request in calls that return a promise. */
  readonly kUsePromises: symbol;
}

export const fileBinding = binding<FileBinding & Record<string, Call>>('fs', 'FSReqCallback', 'kUsePromises');
const { FSReqCallback, kUsePromises } = fileBinding;

/** The `fs` calls that rely on the native binding to validate their file descriptor. */
const DESCRIPTOR_CALLS: ReadonlySet<string> = new Set(['close', 'fchmod', 'fchown', 'fdatasync', 'fstat', 'fsync']);

/** The `fs` calls that rely on the native binding to validate their `mode`, mapped to that argument's index. */
const MODE_POSITIONS: ReadonlyMap<string, number> = new Map([
  ['access', 1],
  ['copyFile', 2],
]);

const refuseInExpose = notSimulated('file access in an expose() callback', 'expose an in-memory value');

/** Returns the simulated process that is making an `fs` call, or null if the call should use the real file system. */
export function findFileOwner(): Guest | null {
  const guest = findCurrentGuest();
  return guest === null && isProgramRunning() ? refuseInExpose() : guest;
}

/** Runs `call` on the simulated thread pool. */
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

function toPromise(start: (callBack: CallBack) => void): Promise<any> {
  return new Promise((resolve, reject) => start((error, result) => (error === null ? resolve(result) : reject(error))));
}

export function runInThreadPool<Result>(guest: Guest, call: () => Result): Promise<Result> {
  return toPromise((callBack) => startCall(guest, call, callBack));
}

/** Whether the native function would accept these arguments. */
function areValid(name: string, args: readonly unknown[]): boolean {
  const [target] = args;
  const mode = args[MODE_POSITIONS.get(name) ?? -1];
  return (
    ((isPath(target) && !DESCRIPTOR_CALLS.has(name)) || isIntegerUpTo(2 ** 31 - 1, target)) &&
    isIntegerUpTo(7, mode ?? 0)
  );
}

function isIntegerUpTo(max: number, value: unknown): boolean {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max;
}

/**
 * Takes over an `fs.readFile` call, whose later steps would use saved references to the real binding. It is intercepted
 * at its first step, when it opens the file or asks for the size of an open one.
 */
export function finishReadFile(
  guest: Guest,
  [file, flag]: any[],
  { callback, encoding, signal }: ReadFileContext,
): void {
  const result =
    typeof file === 'number'
      ? runInThreadPool(guest, () => fs.readFileSync(file, { encoding }))
      : fs.promises.readFile(file, { encoding, flag, signal });
  // Use `nextTick` so that an exception in the callback doesn't become a promise rejection.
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
    // Let the native function throw its own error. Pass an empty path in case it does accept the arguments.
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
      if (name !== 'fsync' && name !== 'fdatasync') return startCall(guest, call, callBack);
      const kind = name === 'fsync' ? 'full' : 'data';
      const sync = followed(() => calls.syncLater(args[0], kind, () => callBack(null)));
      startCall(guest, sync, (error) => error !== null && callBack(error));
    };
    if (request === kUsePromises) return toPromise(start);
    const scope = new AsyncScope(guest, 'FSREQCALLBACK');
    start((error, result) =>
      scope.callOnce(request.oncomplete, request, result === undefined ? [error] : [error, result]),
    );
    return undefined;
  };
}

/** Replacements for the binding's file functions. Outside a simulated process, they still access real files. */
export const SIMULATED_FILE_CALLS: Readonly<Record<string, Call>> = Object.fromEntries(
  Object.getOwnPropertyNames(SystemCalls.prototype)
    .filter((name) => name !== 'constructor' && name in fileBinding)
    .map((name) => [name, simulate(name)]),
);
