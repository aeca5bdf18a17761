/**
 * Lets a function stop in the middle, and continue in a later event. `instrumentation/blocking-calls.ts` compiles the callers of
 * `Atomics.wait` to use this. A function that pauses returns a `Pause`, but only to a caller that has permitted it.
 */

/** Returns the result of a call, or throws its error. The result may be another pause. */
type Outcome = () => unknown;

export class Pause {
  /** Continues the caller. By default there is none, as for the listener of an event. */
  resume = (outcome: Outcome): void => void outcome();
}

/** The body of a function. It yields the calls that may pause, and gets their results. */
type Body = Generator<Outcome, unknown, Result>;

/** A result may be a promise, which `await` must leave as it is. */
interface Result {
  readonly value: unknown;
}

let isPermitted = false;

/** Returns whether the caller can pause. A function that may pause calls this before anything else. */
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

/** Runs a body until it returns or pauses. `outcome` is that of the call at which it has stopped. */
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

/** The functions that compiled modules call. */
export const PAUSES = {
  /** Runs the body of a function. `isOutermost`: only the event loop calls it. */
  run: (body: Body, isOutermost = false): unknown =>
    proceed(body, takePermissionToPause() || isOutermost, () => undefined),

  /** In a body, `f(x)` becomes `value(yield defer(f)(x))`. */
  defer:
    (callee: Function) =>
    (...args: unknown[]): Outcome =>
    () =>
      callee(...args),

  /** In an async function, it becomes `value(start(f)(x) ?? await takePause())`, which awaits only after a pause. */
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
