/**
 * Enforces a time limit on a run in the current thread. Normally the run stops between events (see `time-limit.ts`). If
 * a handler never returns, V8 terminates it, skipping all `catch` and `finally` blocks.
 *
 * V8's timeout is in wall-clock time and can't be extended, so on a busy machine a run may hit it with CPU time to
 * spare. In that case we restart the run with a longer timeout, which doesn't change its result.
 */
import { executionAsyncId } from 'node:async_hooks';
import process from 'node:process';
import vm from 'node:vm';
import { runSeed, type RunOptions, type Scenario, type TraceLine } from '@barksim/sim-core';
import { endTerminatedRun, limitRuns } from '@barksim/sim-core/internal';
import { findSlowdown } from './processor-time.ts';
import { describeStuckHandler, nameLimitOptions, SeedTimeoutError, TimeLimit, wallMillis } from './time-limit.ts';

export type Stoppable<Result> =
  | { readonly end: 'done'; readonly result: Result }
  | { readonly end: 'stopped'; readonly message: string }
  | { readonly end: 'terminated'; readonly message: string };

/** Safety factor applied when converting the CPU time limit to a wall-clock timeout. */
const MARGIN = 1.5;
/** Upper bound on the estimated ratio of wall-clock to CPU time. A higher ratio may mean that the run was blocked. */
const MAX_SLOWDOWN = 8;
/** Minimum extra time that a running handler gets to return before V8 terminates it. */
const MIN_GRACE_MILLIS = 1_000;
/** The longest timeout that V8 accepts. */
const MAX_TIMEOUT_MILLIS = 2 ** 32 - 1;

const WORK = Symbol.for('barksim.work');
const CALL = new vm.Script("globalThis[Symbol.for('barksim.work')]()");
const global = globalThis as Record<symbol, unknown>;
const OUT_OF_WALL_TIME = new Error('the run must be restarted');

/** Calls `work` with a CPU time limit. On a busy machine, it may be called more than once. Its errors propagate. */
export function runStoppable<Result>(work: () => Result, limitMillis?: number): Stoppable<Result> {
  if (limitMillis === undefined) return { end: 'done', result: work() };
  for (let slowdown = findSlowdown(); ;) {
    const allowedMillis = slowdown * MARGIN * limitMillis;
    const limit = new TimeLimit(limitMillis);
    const startMillis = wallMillis();
    const checkWallTime = (): void => {
      if (wallMillis() - startMillis > allowedMillis) throw OUT_OF_WALL_TIME;
    };
    const graceMillis = slowdown * Math.max(MIN_GRACE_MILLIS, limitMillis / 2);
    try {
      const done = callOrTerminate(() => limit.apply(work, checkWallTime), allowedMillis + graceMillis);
      if (done !== undefined) return done;
      const cause = limit.read();
      if (cause !== undefined) return { end: 'terminated', message: describeStuckHandler(cause, limitMillis) };
    } catch (error) {
      if (error instanceof SeedTimeoutError) return { end: 'stopped', message: error.message };
      if (error !== OUT_OF_WALL_TIME) throw error;
      limit.read();
    }
    const seenSlowdown = (wallMillis() - startMillis) / Math.max(1, limit.usedMillis);
    slowdown = Math.max(2 * slowdown, Math.min(seenSlowdown, MAX_SLOWDOWN));
  }
}

/** Like `runStoppable`, but throws SeedTimeoutError if the time limit is exceeded. */
export function runOrTimeOut<Result>(work: () => Result, limitMillis: number): Result {
  const ended = runStoppable(work, limitMillis);
  if (ended.end !== 'done') throw new SeedTimeoutError(ended.message);
  return ended.result;
}

/** Calls `work` with a wall-clock timeout. Returns undefined if V8 terminated it. */
function callOrTerminate<Result>(work: () => Result, timeoutMillis: number): Stoppable<Result> | undefined {
  let ended: { readonly result: Result } | { readonly error: unknown } | undefined;
  global[WORK] = (): void => {
    try {
      ended = { result: work() };
    } catch (error) {
      ended = { error };
    }
  };
  const scope = executionAsyncId();
  try {
    CALL.runInThisContext({ timeout: Math.min(Math.ceil(timeoutMillis), MAX_TIMEOUT_MILLIS) });
  } catch (error) {
    // If the run itself aborted an endless microtask loop in a process, V8 reports the whole script as terminated.
    if (ended === undefined && (error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
  } finally {
    delete global[WORK];
  }
  if (ended !== undefined && 'error' in ended) throw ended.error;
  if (ended !== undefined) return { end: 'done', result: ended.result };
  limitRuns(undefined);
  endTerminatedRun();
  if (executionAsyncId() !== scope) leaveAsyncScopes();
  return undefined;
}

/**
 * Unwinds the async scopes that a terminated run left open, which would otherwise make Node.js abort. There is no
 * public API for this, so we rely on Node clearing all scopes after an uncaught exception is handled.
 */
function leaveAsyncScopes(): void {
  const { emit } = process;
  // Hide this error from the test runner's listeners.
  Object.assign(process, { emit: () => true });
  try {
    Reflect.get(process, '_fatalException')(new Error('the run was terminated'), false);
  } finally {
    Object.assign(process, { emit });
  }
}

/** Time limit for rerunning a seed that hung, to find out where it is stuck. */
export const SECOND_RUN_MILLIS = 5_000;

/** Number of trace lines to show when a run hangs. */
const SHOWN_LINES = 12;

export type DescribeTrace = (lines: readonly TraceLine[]) => string[];

export interface RunToLimit {
  readonly scenario: Scenario;
  readonly seed: string;
  readonly options: RunOptions;
}

/** Prepares the real servers, unless their recorded replies are used. Call this before you start timing the run. */
export function prepareRun({ scenario, options }: Omit<RunToLimit, 'seed'>): void {
  if (options.plan?.serverRecordings === undefined) scenario.prepare?.();
}

/** Prepares the run's real servers, then calls `work`. Only `work` counts toward the time limit. */
export function runPrepared<Result>(run: RunToLimit, work: () => Result, limitMillis?: number): Stoppable<Result> {
  prepareRun(run);
  return runStoppable(work, limitMillis);
}

/** Like `runPrepared`, but throws SeedTimeoutError if the time limit is exceeded. */
export function callWithin<Result>(
  limitMillis: number,
  run: RunToLimit,
  work: () => Result,
  describeTrace?: DescribeTrace,
): Result {
  const ended = runPrepared(run, work, limitMillis);
  if (ended.end === 'done') return ended.result;
  const last = ended.end === 'terminated' ? describeLastEvents(run, limitMillis, describeTrace) : '';
  throw new SeedTimeoutError(ended.message + last);
}

/** Returns a `runSeed` with a time limit. */
export function runSeedWithin(limitMillis: number, describeTrace?: DescribeTrace): typeof runSeed {
  return (scenario, seed, options = {}) =>
    callWithin(limitMillis, { scenario, seed, options }, () => runSeed(scenario, seed, options), describeTrace);
}

/** Reruns the seed with tracing and returns the last lines before the hang, or undefined if it doesn't hang. */
function traceInfiniteLoop({ scenario, seed, options }: RunToLimit, limitMillis: number): TraceLine[] | undefined {
  const lines: TraceLine[] = [];
  const peek = (line: TraceLine): void => {
    lines.push(line);
    if (lines.length > SHOWN_LINES) lines.shift();
  };
  const work = (): void => {
    lines.length = 0;
    runSeed(scenario, seed, { ...options, peek });
  };
  const { end } = runStoppable(work, Math.min(limitMillis, SECOND_RUN_MILLIS));
  return end === 'terminated' ? lines : undefined;
}

function describeLastEvents(run: RunToLimit, limitMillis: number, describeTrace?: DescribeTrace): string {
  const lines = traceInfiniteLoop(run, limitMillis);
  if (lines === undefined)
    return `. If it is just slow, give it more time with ${nameLimitOptions(run.scenario.configuredBy)}`;
  if (lines.length === 0) return '. No node has booted';
  return describeTrace === undefined ? '' : ['. The last events:', ...describeTrace(lines)].join('\n');
}
