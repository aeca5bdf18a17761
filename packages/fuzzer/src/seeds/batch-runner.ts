/** Runs batches of seeds, in this thread or in worker threads. Both give the same results. */
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { Tinypool } from 'tinypool';
import { callFromEventLoop, type Scenario } from '@barksim/sim-core';
import type { BrokenSeed } from './broken-seed.ts';
import { runBatch, type BatchResult, type BatchTask, type RunInBatch } from './run-batch.ts';
import { LostThreadError, runWatched } from './seed-watch.ts';
import { StartWatch } from './start-watch.ts';
import { SECOND_RUN_MILLIS, type RunToLimit } from './stoppable.ts';
import { SEED_LIMIT_MILLIS } from './time-limit.ts';
import { countFittingWorkers } from './worker-memory.ts';
import type { WorkerTask } from './worker.ts';

export interface BatchRunner {
  /** Number of batches to run concurrently. It may drop after the first batch if memory is short. */
  readonly concurrency: number;
  run(task: BatchTask): Promise<BatchResult>;
}

/** Worker threads left over from a campaign. Any that ran seeds are already warmed up. */
export interface WorkerPool {
  readonly threadCount: number;
  /** Calls a module's default export in one of the threads, passing it `task` with `catalogUrl` added. */
  call<Result>(program: URL, task: object): Promise<Result>;
}

/** How long running batches are given to finish after an interruption. */
const GRACE_MILLIS = 1_000;

/**
 * Makes `runner.concurrency` concurrent calls to `runLane` and waits for them all. Returns false if any are still
 * running one second after `signal` aborts.
 */
export async function runLanes(
  runner: Pick<BatchRunner, 'concurrency'>,
  runLane: (lane: number) => Promise<void>,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  const lanes = Promise.all(Array.from({ length: runner.concurrency }, (_, lane) => runLane(lane))).then(() => true);
  return signal === undefined ? lanes : Promise.race([lanes, graceAfter(signal)]);
}

async function graceAfter(signal: AbortSignal): Promise<false> {
  if (!signal.aborted) await once(signal, 'abort');
  return setTimeout(GRACE_MILLIS, false, { ref: false });
}

/** Runs batches in this thread, so signal handlers and timers only run between them. `run` replaces `runSeed`. */
export function inlineRunner(scenario: Scenario, run?: RunInBatch): BatchRunner {
  return { concurrency: 1, run: (task) => callFromEventLoop(() => runBatch(scenario, task, run)) };
}

export interface WorkerOptions {
  readonly count: number;
  /** URL of a module that exports `findScenario(name)`. Each worker imports it. */
  readonly catalogUrl: string;
  /** CPU time limit for each run, including its real servers. Default: one minute. */
  readonly seedLimitMillis?: number;
  /**
   * If set, the thread count is reduced after the first batch to fit the available memory. Called with the new count if
   * it is lower than `count`.
   */
  readonly onFewerWorkers?: (count: number) => void;
}

/**
 * Runs batches in worker threads. A seed that exceeds its time limit is reported as broken. If a thread fails to start,
 * `run` rejects with StartError, or with ScenarioError if the scenario fails to load.
 */
export class PoolRunner implements BatchRunner, WorkerPool {
  concurrency: number;
  readonly threadCount: number;
  readonly #pool: Tinypool;
  readonly #catalogUrl: string;
  readonly #seedLimitMillis: number;
  readonly #handlerMillis: number;
  readonly #starts: StartWatch;
  #closing: Promise<void> | undefined;
  /** Reduces the concurrency to fit the available memory. Called once, after the first batch. */
  #limitWorkers: (() => void) | undefined;

  /**
   * `queuesBatch` queues one extra batch to keep the threads busy while results are in transit, though that work is
   * wasted if the campaign ends early. `maxHandlerMillis` sets a tighter time limit for individual handlers.
   */
  constructor(workers: WorkerOptions, queuesBatch = true, maxHandlerMillis = Infinity) {
    this.concurrency = workers.count + Number(queuesBatch);
    this.threadCount = workers.count;
    this.#catalogUrl = workers.catalogUrl;
    this.#seedLimitMillis = workers.seedLimitMillis ?? SEED_LIMIT_MILLIS;
    this.#handlerMillis = Math.min(this.#seedLimitMillis, maxHandlerMillis);
    this.#starts = new StartWatch(this.#seedLimitMillis);
    const bytesBefore = process.memoryUsage.rss();
    this.#limitWorkers = () => {
      const count = countFittingWorkers(process.memoryUsage.rss() - bytesBefore);
      if (workers.onFewerWorkers === undefined || count >= workers.count) return;
      // Don't queue an extra batch, because it would start on one of the idle threads.
      this.concurrency = count;
      workers.onFewerWorkers(count);
    };
    this.#pool = new Tinypool({
      filename: new URL('../../dist/seeds/worker.js', import.meta.url).href,
      minThreads: workers.count,
      maxThreads: workers.count,
      // Reuse the threads, so that their code stays optimized.
      isolateWorkers: false,
      idleTimeout: 60_000,
    });
  }

  async run(batch: BatchTask): Promise<BatchResult> {
    const limitMillis = this.#seedLimitMillis;
    const task: Omit<WorkerTask, 'watchdog' | 'phase'> = { ...batch, catalogUrl: this.#catalogUrl, limitMillis };
    try {
      const result = await this.#starts.watch((phase) =>
        runWatched<BatchResult>(this.#pool, { ...task, phase }, limitMillis, this.#handlerMillis),
      );
      this.#limitWorkers?.();
      this.#limitWorkers = undefined;
      return result;
    } catch (error) {
      if (!(error instanceof LostThreadError)) throw error;
      // Rerun the earlier seeds, whose results were lost with the thread.
      const before = await this.run({ ...batch, seeds: batch.seeds.slice(0, error.position) });
      const { position, message, isTimedOut } = error;
      const broken: BrokenSeed = {
        seed: batch.seeds[position]!,
        message,
        isEndless: true,
        ...(isTimedOut && { isTimedOut }),
      };
      return { ...before, broken: before.broken ?? broken };
    }
  }

  call<Result>(program: URL, task: object): Promise<Result> {
    return this.#pool.run({ ...task, catalogUrl: this.#catalogUrl }, { filename: program.href });
  }

  /** Terminates the threads, including any batches that are still running. */
  close(): Promise<void> {
    return (this.#closing ??= this.#pool.destroy());
  }
}

/**
 * Finds out where a run hangs by repeating it in a worker thread and reading that thread's call stack. Returns
 * undefined if the hang doesn't reproduce.
 */
export async function describeEndlessRun(
  { scenario, seed, options }: RunToLimit,
  catalogUrl: string,
  limitMillis: number,
): Promise<string | undefined> {
  const runner = new PoolRunner({ count: 1, catalogUrl, seedLimitMillis: limitMillis }, false, SECOND_RUN_MILLIS);
  try {
    const { broken } = await runner.run({ scenario: scenario.name, seeds: [seed], options, bail: false });
    return broken?.isEndless === true ? broken.message : undefined;
  } finally {
    await runner.close();
  }
}
