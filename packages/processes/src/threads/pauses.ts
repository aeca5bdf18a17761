/**
 * Lets a function pause partway through and resume in a later event. `instrumentation/blocking-calls.ts` rewrites
 * callers of `Atomics.wait` to use this. A function pauses by returning a `Pause`, but only if its caller allows it.
 */

/** Returns a call's result or throws its error. The result is a `Pause` if the call has been suspended again. */
type Outcome = () => unknown;

export class Pause {
  /** Resumes the caller. The default is for functions that have no caller to resume, such as event listeners. */
  resume = (outcome: Outcome): void => void outcome();
}

/** A function body rewritten as a generator. It yields the calls that might pause, and receives their results. */
type Body = Generator<Outcome, unknown, Result>;

/** Boxes a result, so that `await` doesn't unwrap it if it's a promise. */
interface Result {
  readonly value: unknown;
}

let isPermitted = false;

/** Returns whether the caller can pause. A function that might pause must call this before anything else. */
export function takePermissionToPause(): boolean {
  const result = isPermitted;
  isPermitted = false;
  return result;
}

function callWithPermission(call: Outcome, mayPause: boolean): unknown {
  isPermitted = mayPause;
  try {
    return call();
  } finally {
    isPermitted = false;
  }
}

/** Runs a function's generator until it returns or pauses. `outcome` gives the result of the call it last yielded. */
function proceed(body: Body, mayPause: boolean, outcome: Outcome): unknown {
  for (;;) {
    let value: unknown;
    let step: IteratorResult<Outcome> | undefined;
    try {
      value = outcome();
    } catch (error) {
      step = body.throw(error);
    }
    if (value instanceof Pause) {
      const pause = new Pause();
      value.resume = (later) => pause.resume(() => proceed(body, true, later));
      return pause;
    }
    step ??= body.next({ value });
    if (step.done === true) return step.value;
    const call = step.value;
    outcome = () => callWithPermission(call, mayPause);
  }
}

function toPromise(pause: Pause): Promise<Result> {
  return new Promise((resolve, reject) => {
    pause.resume = function settle(outcome) {
      try {
        const value = outcome();
        if (value instanceof Pause) value.resume = settle;
        else resolve({ value });
      } catch (error) {
        reject(error);
      }
    };
  });
}

let lastPause: Promise<Result> | undefined;

/** The helpers that rewritten modules call so that their functions can be suspended in `Atomics.wait`. */
export const PAUSES = {
  /** Runs a function body. `isOutermost` means that the function is only called by the event loop. */
  run: (body: Body, isOutermost = false): unknown =>
    proceed(body, takePermissionToPause() || isOutermost, () => undefined),

  /** In a generator body, `f(x)` becomes `value(yield defer(f)(x))`. */
  defer:
    (callee: Function) =>
    (...args: unknown[]): Outcome =>
    () =>
      callee(...args),

  /** In an async function, `f(x)` becomes `value(start(f)(x) ?? await takePause())`, so it only awaits on a pause. */
  start:
    (callee: Function) =>
    (...args: unknown[]): Result | undefined => {
      const value = callWithPermission(() => callee(...args), true);
      if (!(value instanceof Pause)) return { value };
      lastPause = toPromise(value);
      return undefined;
    },

  takePause(): Promise<Result> | undefined {
    const pause = lastPause;
    lastPause = undefined;
    return pause;
  },

  value: ({ value }: Result): unknown => value,
};
