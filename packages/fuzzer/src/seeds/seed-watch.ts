/**
 * Detects handlers that do not return. Runs are synchronous, so a worker thread cannot interrupt its own infinite loop. It
 * writes its progress to shared memory, and the main thread watches it.
 */
import { threadId } from 'node:worker_threads';
import type { Tinypool } from 'tinypool';
import { findSystemThread, processorMillisOf } from './processor-time.ts';
import { describeStuckHandler, pauseOfReadings, SEED_LIMIT_MILLIS, TimeMeter, type Excess } from './time-limit.ts';

/** Number of calls in the error message. */
const SHOWN_CALLS = 5;

/** Shared memory with the fields below. */
export type SeedsBegun = Int32Array;

/** The number of seeds started, two ids of the thread, and a count that grows while its runs go on. */
const [SEEDS, THREAD, SYSTEM_THREAD, PROGRESS] = [0, 1, 2, 3];
const SHARED_BYTES = 16;

/** Called by the worker thread before each run. */
export function reportSeedStart(begun: SeedsBegun, position: number): void {
  if (Atomics.load(begun, SEEDS) === 0) Atomics.store(begun, SYSTEM_THREAD, findSystemThread());
  Atomics.store(begun, THREAD, threadId);
  Atomics.store(begun, SEEDS, position + 1);
  reportProgress(begun);
}

/** Called by the worker thread between events. */
export function reportProgress(begun: SeedsBegun): void {
  // Strict runs refuse `Atomics`. No other thread writes this field.
  begun[PROGRESS]! += 1;
}

/** A seed has ended its thread, and must not run again in the main thread. */
export class LostThreadError extends Error {
  override readonly name = 'LostThreadError';
  /** Position of the seed in its batch. */
  readonly position: number;
  /** Otherwise it has exhausted the heap. */
  readonly isTimedOut: boolean;

  constructor(position: number, message: string, isTimedOut: boolean) {
    super(message);
    this.position = position;
    this.isTimedOut = isTimedOut;
  }
}

const FULL_HEAP =
  'the heap is full; a process or a check may keep more and more data. ' +
  'If the run needs this memory, raise --max-old-space-size of Node.js';

/**
 * Runs a task in the pool, with the shared memory as an additional field `begun`. If a handler takes `handlerMillis`,
 * terminates its thread. Throws LostThreadError then, and if a seed exhausts the heap.
 */
export async function runWatched<Result>(
  pool: Tinypool,
  task: object,
  limitMillis = SEED_LIMIT_MILLIS,
  handlerMillis = limitMillis,
): Promise<Result> {
  const begun: SeedsBegun = new Int32Array(new SharedArrayBuffer(SHARED_BYTES));
  const termination = new AbortController();
  const running = (pool.run({ ...task, begun }, { signal: termination.signal }) as Promise<Result>).catch((error) => {
    const position = Atomics.load(begun, SEEDS) - 1;
    const isOutOfMemory = (error as NodeJS.ErrnoException | undefined)?.code === 'ERR_WORKER_OUT_OF_MEMORY';
    throw isOutOfMemory && position >= 0 ? new LostThreadError(position, FULL_HEAP, false) : error;
  });
  let hasEnded = false;
  void running.finally(() => (hasEnded = true)).catch(() => undefined);
  for (;;) {
    const watch = startWatch(begun, handlerMillis);
    const stuck = await Promise.race([running.then(() => undefined), watch.stuck]).finally(() => watch.end());
    if (stuck === undefined) return await running;
    const message = describeStuckHandler(stuck.excess, limitMillis) + (await describePlace(begun));
    // The handler may have returned while its call stack was read.
    if (hasEnded || Atomics.load(begun, PROGRESS) !== stuck.progress) continue;
    termination.abort();
    throw new LostThreadError(Atomics.load(begun, SEEDS) - 1, message, true);
  }
}

async function describePlace(begun: SeedsBegun): Promise<string> {
  // Imported here, so that workers do not load the inspector.
  const { innermostCalls } = await import('./innermost-calls.ts');
  const { calls, handler } = await innermostCalls(Atomics.load(begun, THREAD), SHOWN_CALLS);
  const where = calls.length === 0 ? '' : `. It is in ${calls.join(', called by ')}`;
  return where + (handler === undefined ? '' : `. The run is ${handler}`);
}

interface Watch {
  /** Resolves if the thread has made no progress for the time of the limit. */
  readonly stuck: Promise<{ readonly excess: Excess; readonly progress: number }>;
  end(): void;
}

function startWatch(begun: SeedsBegun, limitMillis: number): Watch {
  const pauseMillis = pauseOfReadings(limitMillis);
  let timer: NodeJS.Timeout | undefined;
  const stuck: Watch['stuck'] = new Promise((resolve) => {
    let last = 0;
    let meter: TimeMeter | undefined;
    timer = setInterval(() => {
      const progress = Atomics.load(begun, PROGRESS);
      if (progress === 0) return;
      const readMillis = processorMillisOf(Atomics.load(begun, SYSTEM_THREAD));
      if (progress !== last) [last, meter] = [progress, new TimeMeter(limitMillis, readMillis)];
      // Counts readings instead of reading a clock: this thread may have been blocked itself.
      const excess = meter!.add(readMillis, pauseMillis);
      if (excess !== undefined) resolve({ excess, progress });
    }, pauseMillis);
  });
  return { stuck, end: () => clearInterval(timer) };
}
