/** Runs a seed in this thread, with a time limit and an optional trace. */
import { describeEndlessRun, runPrepared, SEED_LIMIT_MILLIS, SeedTimeoutError, type RunToLimit } from '@barksim/fuzzer';
import { callFromEventLoop } from '@barksim/sim-core';
import type { TraceFile } from '../output/trace-file.ts';
import { whileWriting } from './interruption.ts';

/** A run with a time limit. If a handler never returns, the run is repeated to locate the loop. */
export interface LimitedRun extends RunToLimit {
  readonly catalogUrl: string;
  /** Default: one minute. */
  readonly limitMillis: number | undefined;
  readonly trace?: TraceFile | undefined;
}

/**
 * Calls `work`, which executes the run. Rejects with SeedTimeoutError if the run doesn't finish in time. The trace is
 * saved if the run ends or stops between events, and discarded if it throws or has to be terminated.
 */
export function runLimited<Result>(run: LimitedRun, work: () => Result): Promise<Result> {
  const unfinished = run.trace?.unfinished;
  return unfinished === undefined ? execute(run, work) : whileWriting(unfinished, () => execute(run, work));
}

async function execute<Result>(run: LimitedRun, work: () => Result): Promise<Result> {
  const { catalogUrl, trace, limitMillis = SEED_LIMIT_MILLIS } = run;
  // A run that traces to a pipe has no time limit, because the reader can block it.
  const limit = trace !== undefined && trace.unfinished === undefined ? undefined : limitMillis;
  const ended = await callFromEventLoop(() => runPrepared(run, work, limit)).catch((error: unknown) => {
    trace?.discard();
    throw error;
  });
  if (ended.end === 'done' || ended.end === 'stopped') trace?.complete();
  else trace?.discard();
  if (ended.end === 'done') return ended.result;
  if (ended.end === 'stopped') throw new SeedTimeoutError(ended.message);
  const placed = await describeEndlessRun(run, catalogUrl, limitMillis);
  throw new SeedTimeoutError(placed ?? `${ended.message}. If it is just slow, raise --seed-time`);
}
