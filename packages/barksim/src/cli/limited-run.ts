/** Runs a seed in this thread, with a time limit and an optional trace. */
import { describeEndlessRun, runPrepared, SEED_LIMIT_MILLIS, SeedTimeoutError, type RunToLimit } from '@barksim/fuzzer';
import { callFromEventLoop } from '@barksim/sim-core';
import type { TraceFile } from '../output/trace-file.ts';
import { whileWriting } from './interruption.ts';

/** If a handler does not return, the run runs again to find the loop. */
export interface LimitedRun extends RunToLimit {
  readonly catalogUrl: string;
  /** Default: one minute. */
  readonly limitMillis: number | undefined;
  readonly trace?: TraceFile | undefined;
}

/**
 * Calls `work`, which executes the run. Rejects with SeedTimeoutError if the run does not end.
 * Completes the trace, or discards it if the run has no result.
 */
export function runLimited<Result>(run: LimitedRun, work: () => Result): Promise<Result> {
  const unfinished = run.trace?.unfinished;
  return unfinished === undefined ? execute(run, work) : whileWriting(unfinished, () => execute(run, work));
}

async function execute<Result>(run: LimitedRun, work: () => Result): Promise<Result> {
  const { catalogUrl, trace, limitMillis = SEED_LIMIT_MILLIS } = run;
  // The reader of a pipe can block the run, so it has no time limit.
  const limit = trace !== undefined && trace.unfinished === undefined ? undefined : limitMillis;
  const ended = await callFromEventLoop(() => runPrepared(run, work, limit)).catch((error: unknown) => {
    trace?.discard();
    throw error;
  });
  if (ended.end === 'done') {
    trace?.complete();
    return ended.result;
  }
  trace?.discard();
  if (ended.end === 'stopped') throw new SeedTimeoutError(ended.message);
  const placed = await describeEndlessRun(run, catalogUrl, limitMillis);
  throw new SeedTimeoutError(placed ?? `${ended.message}. If it is just slow, raise --seed-time`);
}
