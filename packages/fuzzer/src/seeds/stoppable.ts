/**
 * Stops a run in this thread. Runs are synchronous, so timers cannot stop them. Instead, V8
 * terminates the execution, which also skips all `catch` and `finally` blocks.
 */
import vm from 'node:vm';
import { liftGuards, runSeed, type RunOptions, type Scenario, type TraceLine } from '@barksim/sim-core/internal';
import { SeedTimeoutError } from './seed-watch.ts';

export type Stoppable<Result> = { readonly end: 'done'; readonly result: Result } | { readonly end: 'timeout' };

const WORK = Symbol.for('barksim.work');
const CALL = new vm.Script("globalThis[Symbol.for('barksim.work')]()");
const global = globalThis as Record<symbol, unknown>;

/** Calls `work`. The time limit stops it. Throws what `work` throws. */
export function runStoppable<Result>(work: () => Result, limitMillis?: number): Stoppable<Result> {
  let done: Stoppable<Result> | undefined;
  global[WORK] = () => (done = { end: 'done', result: work() });
  try {
    const timeout = limitMillis === undefined ? {} : { timeout: Math.ceil(limitMillis) };
    return CALL.runInThisContext({ displayErrors: false, ...timeout }) as Stoppable<Result>;
  } catch (error) {
    // The run has ended a loop of promise reactions in a process. V8 then reports the whole script as terminated.
    if (done !== undefined) return done;
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    liftGuards();
    return { end: 'timeout' };
  } finally {
    delete global[WORK];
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

/** Call this before the time limit of the run starts. A run with tapes needs no installed server. */
export function prepareRun({ scenario, options }: Omit<RunToLimit, 'seed'>): void {
  if (options.plan?.tapes === undefined) scenario.prepare?.();
}

/** Calls `work`, which executes `run`. The time limit starts when the run is prepared. */
export function runPrepared<Result>(run: RunToLimit, work: () => Result, limitMillis?: number): Stoppable<Result> {
  prepareRun(run);
  return runStoppable(work, limitMillis);
}

/** Calls `work`, which executes `run`. After the time limit, throws SeedTimeoutError with the last events of the run. */
export function callWithin<Result>(
  limitMillis: number,
  run: RunToLimit,
  work: () => Result,
  describeTrace?: DescribeTrace,
): Result {
  const ended = runPrepared(run, work, limitMillis);
  if (ended.end === 'done') return ended.result;
  const stopped = `no result after ${limitMillis / 1_000} s of wall-clock time`;
  throw new SeedTimeoutError(
    0,
    `${stopped}; ${describeInfiniteLoop(traceInfiniteLoop(run, limitMillis), describeTrace)}`,
  );
}

/** Returns a `runSeed` with a wall-clock limit. */
export function runSeedWithin(limitMillis: number, describeTrace?: DescribeTrace): typeof runSeed {
  return (scenario, seed, options = {}) =>
    callWithin(limitMillis, { scenario, seed, options }, () => runSeed(scenario, seed, options), describeTrace);
}

/** Runs the seed again with a trace, and returns the last lines before it hangs. Undefined if the run ends. */
function traceInfiniteLoop({ scenario, seed, options }: RunToLimit, limitMillis: number): TraceLine[] | undefined {
  const lines: TraceLine[] = [];
  const peek = (line: TraceLine): void => {
    lines.push(line);
    if (lines.length > SHOWN_LINES) lines.shift();
  };
  const traced = { ...options, peek };
  const { end } = runStoppable(() => runSeed(scenario, seed, traced), Math.min(limitMillis, SECOND_RUN_MILLIS));
  return end === 'done' ? undefined : lines;
}

function describeInfiniteLoop(lines: readonly TraceLine[] | undefined, describeTrace?: DescribeTrace): string {
  if (lines === undefined) return 'a second run ended normally. If the machine is slow, raise seedLimitMillis.';
  if (lines.length === 0) return 'the scenario may be in an infinite loop: no node has booted.';
  const last = describeTrace === undefined ? '' : [' The last events:', ...describeTrace(lines)].join('\n');
  return `a handler may be in an infinite loop.${last}`;
}
