/**
 * Limits the time of a run in this thread. The run stops between events (`time-limit.ts`). If a handler does not return, V8
 * terminates the execution, which also skips all `catch` and `finally` blocks.
 *
 * V8 does so at a wall-clock time, which cannot be moved. If the machine gets busier, a run may get there with processor
 * time left. It then starts again with a later one, and gives the same result.
 */
import { executionAsyncId } from 'node:async_hooks';
import process from 'node:process';
import vm from 'node:vm';
import { runSeed, type RunOptions, type Scenario, type TraceLine } from '@barksim/sim-core';
import { endTerminatedRun, limitRuns } from '@barksim/sim-core/internal';
import { findSlowdown } from './processor-time.ts';
import { describeStuckHandler, SeedTimeoutError, TimeLimit, wallMillis } from './time-limit.ts';

export type Stoppable<Result> =
  | { readonly end: 'done'; readonly result: Result }
  | { readonly end: 'stopped'; readonly message: string }
  | { readonly end: 'terminated'; readonly message: string };

/** The wall-clock time of a run, as a multiple of the time that its limit takes at the expected speed. */
const MARGIN = 1.5;
/** A run that was slowed down even more may have been blocked. Its time then grows in steps. */
const MAX_SLOWDOWN = 8;
/** The last handler gets half of the limit on top of that, and at least this time. */
const MIN_GRACE_MILLIS = 1_000;
/** V8 takes no longer timeout. */
const MAX_TIMEOUT_MILLIS = 2 ** 32 - 1;

const WORK = Symbol.for('barksim.work');
const CALL = new vm.Script("globalThis[Symbol.for('barksim.work')]()");
const global = globalThis as Record<symbol, unknown>;
const OUT_OF_WALL_TIME = new Error('the run must start again');

/** Calls `work`, on a busy machine perhaps more than once. The time limit stops it. Throws what `work` throws. */
export function runStoppable<Result>(work: () => Result, limitMillis?: number): Stoppable<Result> {
  if (limitMillis === undefined) return { end: 'done', result: work() };
  for (let slowdown = findSlowdown(); ;) {
    const allowedMillis = slowdown * MARGIN * limitMillis;
    const [limit, startMillis] = [new TimeLimit(limitMillis), wallMillis()];
    const checkWallTime = (): void => {
      if (wallMillis() - startMillis > allowedMillis) throw OUT_OF_WALL_TIME;
    };
    const graceMillis = slowdown * Math.max(MIN_GRACE_MILLIS, limitMillis / 2);
    try {
      const done = callOrTerminate(() => limit.apply(work, checkWallTime), allowedMillis + graceMillis);
      if (done !== undefined) return done;
      const excess = limit.read();
      if (excess !== undefined) return { end: 'terminated', message: describeStuckHandler(excess, limitMillis) };
    } catch (error) {
      if (error instanceof SeedTimeoutError) return { end: 'stopped', message: error.message };
      if (error !== OUT_OF_WALL_TIME) throw error;
      limit.read();
    }
    const seenSlowdown = (wallMillis() - startMillis) / Math.max(1, limit.usedMillis);
    slowdown = Math.max(2 * slowdown, Math.min(seenSlowdown, MAX_SLOWDOWN));
  }
}

/** Returns undefined if V8 has terminated `work`. */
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
    // If the run has ended a loop of promise reactions in a process, V8 reports the whole script as terminated.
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
 * Node.js aborts if a callback ends inside an async scope that it has entered. Assumes that Node's handler of uncaught
 * errors leaves all scopes, if the program handles the error. No public function does that.
 */
function leaveAsyncScopes(): void {
  const { emit } = process;
  // The listeners of a test runner must not see this error.
  Object.assign(process, { emit: () => true });
  try {
    Reflect.get(process, '_fatalException')(new Error('the run was terminated'), false);
  } finally {
    Object.assign(process, { emit });
  }
}

/** Time limit for the second run, which only has to reach the infinite loop again. */
export const SECOND_RUN_MILLIS = 5_000;

/** Number of trace lines to show of a run that hangs. */
const SHOWN_LINES = 12;

/** Formats trace lines, each as a line of text. */
export type DescribeTrace = (lines: readonly TraceLine[]) => string[];

export interface RunToLimit {
  readonly scenario: Scenario;
  readonly seed: string;
  readonly options: RunOptions;
}

/** Call this before the time limit of the run starts. A run with server recordings needs no installed server. */
export function prepareRun({ scenario, options }: Omit<RunToLimit, 'seed'>): void {
  if (options.plan?.serverRecordings === undefined) scenario.prepare?.();
}

/** Calls `work`, which executes `run`. The time limit starts when the run is prepared. */
export function runPrepared<Result>(run: RunToLimit, work: () => Result, limitMillis?: number): Stoppable<Result> {
  prepareRun(run);
  return runStoppable(work, limitMillis);
}

/** Calls `work`, which executes `run`. After the time limit, throws SeedTimeoutError. */
export function callWithin<Result>(
  limitMillis: number,
  run: RunToLimit,
  work: () => Result,
  describeTrace?: DescribeTrace,
): Result {
  const ended = runPrepared(run, work, limitMillis);
  if (ended.end === 'done') return ended.result;
  const last = ended.end === 'terminated' ? describeLastEvents(traceInfiniteLoop(run, limitMillis), describeTrace) : '';
  throw new SeedTimeoutError(ended.message + last);
}

/** Returns a `runSeed` with a time limit. */
export function runSeedWithin(limitMillis: number, describeTrace?: DescribeTrace): typeof runSeed {
  return (scenario, seed, options = {}) =>
    callWithin(limitMillis, { scenario, seed, options }, () => runSeed(scenario, seed, options), describeTrace);
}

/** Runs the seed again with a trace, and returns the last lines before it hangs. Undefined if it does not. */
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

function describeLastEvents(lines: readonly TraceLine[] | undefined, describeTrace?: DescribeTrace): string {
  if (lines === undefined) return '. If it is only slow, raise `seedLimitMillis`';
  if (lines.length === 0) return '. No node has booted';
  return describeTrace === undefined ? '' : ['. The last events:', ...describeTrace(lines)].join('\n');
}
