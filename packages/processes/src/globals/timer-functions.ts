/** `node:timers` and `node:timers/promises` for the current process. */
import realPromises from 'node:timers/promises';
import { promisify } from 'node:util';
import { imitateMembers } from '../confinement/imitate.ts';
import { currentGuest } from '../guest/current-guest.ts';
import { Immediate, type Timeout } from '../guest/guest-timers.ts';

interface WaitOptions {
  readonly signal?: AbortSignal | undefined;
  readonly ref?: boolean;
}

function setTimeout(callback: unknown, delayMillis?: number, ...args: unknown[]): Timeout {
  return currentGuest().timers.setTimer(callback, delayMillis ?? 1, args);
}

function setInterval(callback: unknown, delayMillis?: number, ...args: unknown[]): Timeout {
  const { timers, listener } = currentGuest();
  const timer = timers.setTimer(callback, delayMillis ?? 1, args, true);
  listener.onIntervalSet?.(timer);
  return timer;
}

function setImmediate(callback: unknown, ...args: unknown[]): unknown {
  const guest = currentGuest();
  guest.busyLoops.countTurn('immediates');
  return guest.timers.setImmediate(callback, args);
}

const clear = (timer: unknown): void => currentGuest().timers.clear(timer);

/** Creates a function that clears either immediates or timers. Each `clear…` needs its own, to have its own name. */
function createClear(isForImmediates: boolean): typeof clear {
  return function (timer) {
    if (timer instanceof Immediate === isForImmediates) clear(timer);
  };
}

/** Resolves when `start` calls back, or rejects if the signal is aborted. */
function wait<Value>(
  start: (callback: () => void) => any,
  value: Value,
  { signal, ref = true }: WaitOptions = {},
): Promise<Value> {
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    if (signal?.aborted === true) return abort();
    const timer = start(() => {
      signal?.removeEventListener('abort', onAbort);
      resolve(value);
    });
    const onAbort = (): void => {
      clear(timer);
      abort();
    };
    if (!ref) timer.unref();
    signal?.addEventListener('abort', onAbort, { once: true });
  });
}

const sleep = <Value>(delayMillis?: number, value?: Value, options?: WaitOptions): Promise<Value | undefined> =>
  wait((callback) => setTimeout(callback, delayMillis), value, options);
const nextImmediate = <Value>(value?: Value, options?: WaitOptions): Promise<Value | undefined> =>
  wait((callback) => setImmediate(callback), value, options);

/** The promise version of `setInterval`. It keeps ticking while the program handles a value, so it doesn't drift. */
async function* everyInterval<Value>(
  delayMillis?: number,
  value?: Value,
  { signal, ref = true }: WaitOptions = {},
): AsyncGenerator {
  let dueCount = 0;
  let wake: (() => void) | undefined;
  const interval = setInterval(() => {
    dueCount += 1;
    wake?.();
  }, delayMillis);
  if (!ref) interval.unref();
  const tick = (callback: () => void): void => void (wake = callback);
  try {
    for (;;) {
      if (dueCount === 0 || signal?.aborted === true) await wait(tick, undefined, { signal });
      for (; dueCount > 0; dueCount -= 1) yield value;
    }
  } finally {
    clear(interval);
  }
}

const promises = {
  setTimeout: sleep,
  setImmediate: nextImmediate,
  setInterval: everyInterval,
  scheduler: {
    wait: (delayMillis: number, options?: WaitOptions) => sleep(delayMillis, undefined, options),
    yield: () => nextImmediate(),
  },
};
imitateMembers(promises, realPromises);
Object.defineProperty(setTimeout, promisify.custom, { value: promises.setTimeout, enumerable: true });
Object.defineProperty(setImmediate, promisify.custom, { value: promises.setImmediate, enumerable: true });

export const TIMER_FUNCTIONS = {
  setTimeout,
  setInterval,
  setImmediate,
  clearTimeout: createClear(false),
  clearInterval: createClear(false),
  clearImmediate: createClear(true),
  promises,
};

/** Like `AbortSignal.timeout`. As in Node.js, the signal does not keep the process running. */
export function abortAfter(delayMillis: number): AbortSignal {
  const controller = new AbortController();
  const expire = (): void => {
    // Skip the stack trace, which is slow to capture and wouldn't contain any of the program's frames.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    Error.stackTraceLimit = stackTraceLimit;
    controller.abort(reason);
  };
  const timer = setTimeout(expire, delayMillis).unref();
  timer.isOfSignal = true;
  return controller.signal;
}
