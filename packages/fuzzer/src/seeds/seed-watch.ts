/**
 * Detects handlers that never return. Runs are synchronous, so a worker can't interrupt its own infinite loop. Instead,
 * it writes its progress to shared memory, which the main thread watches.
 */
import { threadId } from 'node:worker_threads';
import type { Tinypool } from 'tinypool';
import { findSystemThread, followThread } from './processor-time.ts';
import {
  describeStuckHandler,
  readingIntervalMillis,
  SEED_LIMIT_MILLIS,
  TimeMeter,
  type TimeoutCause,
} from './time-limit.ts';

/** Number of stack frames to show in the error message. */
const SHOWN_CALLS = 5;

/** Shared memory in which a worker reports its progress to the main thread. */
export type Watchdog = Int32Array;

/** Field indexes: the number of seeds started, the Node.js and OS thread ids, and a heartbeat counter. */
const SEEDS = 0;
const THREAD = 1;
const SYSTEM_THREAD = 2;
const PROGRESS = 3;
const SHARED_BYTES = 16;

/** Called by the worker thread before each run. */
export function reportSeedStart(watchdog: Watchdog, position: number): void {
  if (Atomics.load(watchdog, SEEDS) === 0) Atomics.store(watchdog, SYSTEM_THREAD, findSystemThread());
  Atomics.store(watchdog, THREAD, threadId);
  Atomics.store(watchdog, SEEDS, position + 1);
  reportProgress(watchdog);
}

/** Called by the worker thread between events. */
export function reportProgress(watchdog: Watchdog): void {
  // Strict mode forbids `Atomics`. A plain increment is safe, since no other thread writes this field.
  watchdog[PROGRESS]! += 1;
}

/** Thrown when a seed takes down its worker thread. Such a seed must not be rerun on the main thread. */
export class LostThreadError extends Error {
  override readonly name = 'LostThreadError';
  /** Position of the seed in its batch. */
  readonly position: number;
  /** True if the seed timed out, false if it ran out of memory. */
  readonly isTimedOut: boolean;

  constructor(position: number, message: string, isTimedOut: boolean) {
    super(message);
    this.position = position;
    this.isTimedOut = isTimedOut;
  }
}

const FULL_HEAP =
  'the heap is full; a process or a check may be leaking memory. ' +
  "If the run really needs this much, raise Node's --max-old-space-size";

/**
 * Runs a task in the pool, passing the shared memory in its `watchdog` field. Terminates the thread if a handler runs
 * longer than `handlerMillis`. Throws LostThreadError if that happens, or if a seed runs out of memory.
 */
export async function runWatched<Result>(
  pool: Tinypool,
  task: object,
  limitMillis = SEED_LIMIT_MILLIS,
  handlerMillis = limitMillis,
): Promise<Result> {
  const watchdog: Watchdog = new Int32Array(new SharedArrayBuffer(SHARED_BYTES));
  const termination = new AbortController();
  const running = (pool.run({ ...task, watchdog }, { signal: termination.signal }) as Promise<Result>).catch(
    (error) => {
      const position = Atomics.load(watchdog, SEEDS) - 1;
      const isOutOfMemory = (error as NodeJS.ErrnoException | undefined)?.code === 'ERR_WORKER_OUT_OF_MEMORY';
      throw isOutOfMemory && position >= 0 ? new LostThreadError(position, FULL_HEAP, false) : error;
    },
  );
  let hasEnded = false;
  void running.finally(() => (hasEnded = true)).catch(() => undefined);
  for (;;) {
    const stuck = await watchUntil(running, watchdog, handlerMillis);
    if (stuck === undefined) return await running;
    const message = describeStuckHandler(stuck.cause, limitMillis) + (await describePlace(watchdog));
    // The handler may have returned while we were reading its call stack.
    if (hasEnded || Atomics.load(watchdog, PROGRESS) !== stuck.progress) continue;
    termination.abort();
    throw new LostThreadError(Atomics.load(watchdog, SEEDS) - 1, message, true);
  }
}

async function describePlace(watchdog: Watchdog): Promise<string> {
  // Imported here, so that workers do not load the inspector.
  const { innermostCalls } = await import('./innermost-calls.ts');
  const { calls, handler } = await innermostCalls(Atomics.load(watchdog, THREAD), SHOWN_CALLS);
  const where = calls.length === 0 ? '' : `. It is in ${calls.join(', called by ')}`;
  return where + (handler === undefined ? '' : `. The run is ${handler}`);
}

/** Resolves once the thread exceeds the time limit without making progress, or to undefined if `running` ends first. */
function watchUntil(running: Promise<unknown>, watchdog: Watchdog, limitMillis: number) {
  const pauseMillis = readingIntervalMillis(limitMillis);
  let timer: NodeJS.Timeout | undefined;
  const stuck = new Promise<{ readonly cause: TimeoutCause; readonly progress: number }>((resolve) => {
    let last = 0;
    let meter: TimeMeter | undefined;
    let readTime: (() => number) | undefined;
    timer = setInterval(() => {
      const progress = Atomics.load(watchdog, PROGRESS);
      if (progress === 0) return;
      readTime ??= followThread(Atomics.load(watchdog, SYSTEM_THREAD), pauseMillis);
      const readMillis = readTime();
      if (progress !== last) {
        last = progress;
        meter = new TimeMeter(limitMillis, readMillis);
      }
      // Count ticks instead of reading a clock, because this thread may itself have been blocked.
      const cause = meter!.add(readMillis, pauseMillis);
      if (cause !== undefined) resolve({ cause, progress });
    }, pauseMillis);
  });
  return Promise.race([running.then(() => undefined), stuck]).finally(() => clearInterval(timer));
}
