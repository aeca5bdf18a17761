/**
 * Detects seeds that do not end. Runs are synchronous, so a worker thread cannot interrupt its own infinite loop. It
 * writes the position of the current seed to shared memory, and the main thread watches it.
 */
import { threadId } from 'node:worker_threads';
import type { Tinypool } from 'tinypool';

/** Wall-clock limit for one run. Runs of the built-in scenarios take less than a second. */
export const SEED_LIMIT_MILLIS = 60_000;

/** Number of calls in the error message. */
const SHOWN_CALLS = 5;
/** Number of checks within the time limit. */
const CHECKS = 30;
/** On a busy machine, the limit grows by at most this factor. A handler that blocks also uses no processor time. */
const MAX_STRETCH = 5;

/** Shared memory: the number of seeds started, the id of the thread, and the number of runs started. */
export type SeedsBegun = Int32Array;

/** Called by the worker thread before each run. */
export function reportSeedStart(begun: SeedsBegun, position: number): void {
  Atomics.store(begun, 1, threadId);
  Atomics.store(begun, 0, position + 1);
  Atomics.add(begun, 2, 1);
}

export class SeedTimeoutError extends Error {
  /** Position of the seed in its batch. */
  readonly position: number;

  constructor(position: number, message: string) {
    super(message);
    this.name = 'SeedTimeoutError';
    this.position = position;
  }
}

/** Ends a seed like a timeout: its thread is lost, and it must not run again in the main thread. */
export class SeedMemoryError extends SeedTimeoutError {
  constructor(position: number) {
    const cause = 'a process or a check may keep more and more data';
    super(position, `the heap is full; ${cause}. If the run needs this memory, raise --max-old-space-size of Node.js`);
    this.name = 'SeedMemoryError';
  }
}

/**
 * Runs a task in the pool, with the shared memory as an additional field `begun`. If a seed exceeds the time limit,
 * terminates its thread and throws SeedTimeoutError. If it exhausts the heap, throws SeedMemoryError.
 */
export async function runWatched<Result>(
  pool: Tinypool,
  task: object,
  limitMillis = SEED_LIMIT_MILLIS,
): Promise<Result> {
  const begun: SeedsBegun = new Int32Array(new SharedArrayBuffer(12));
  const termination = new AbortController();
  const running = (pool.run({ ...task, begun }, { signal: termination.signal }) as Promise<Result>).catch((error) => {
    const position = Atomics.load(begun, 0) - 1;
    const isOutOfMemory = (error as NodeJS.ErrnoException | undefined)?.code === 'ERR_WORKER_OUT_OF_MEMORY';
    throw isOutOfMemory && position >= 0 ? new SeedMemoryError(position) : error;
  });
  let hasEnded = false;
  void running.finally(() => (hasEnded = true)).catch(() => undefined);
  for (;;) {
    const watch = startWatch(begun, limitMillis);
    const position = await Promise.race([running.then(() => undefined), watch.position]).finally(() => watch.end());
    if (position === undefined) return await running;
    const message = await describeTimeout(begun, limitMillis);
    // The seed may have ended while its call stack was read.
    if (hasEnded || Atomics.load(begun, 0) !== position + 1) continue;
    termination.abort();
    throw new SeedTimeoutError(position, message);
  }
}

async function describeTimeout(begun: SeedsBegun, limitMillis: number): Promise<string> {
  // Imported here, so that workers do not load the inspector.
  const { innermostCalls } = await import('./innermost-calls.ts');
  const { calls, handler } = await innermostCalls(Atomics.load(begun, 1), SHOWN_CALLS);
  const where = calls.length === 0 ? '' : `. It is in ${calls.join(', called by ')}`;
  const when = handler === undefined ? '' : `. The run is ${handler}`;
  return `no result after ${limitMillis / 1_000} s of wall-clock time; a handler may be in an infinite loop${where}${when}`;
}

interface Watch {
  /** Resolves with the position of a seed that exceeds the limit. */
  readonly position: Promise<number>;
  end(): void;
}

function startWatch(begun: SeedsBegun, limitMillis: number): Watch {
  let timer: NodeJS.Timeout | undefined;
  const position = new Promise<number>((resolve) => {
    let [last, checks, usage] = [0, 0, process.cpuUsage()];
    // Count checks instead of reading a clock: this thread may have been blocked itself.
    const check = (): void => {
      const started = Atomics.load(begun, 2);
      const { user, system } = process.cpuUsage(usage);
      usage = process.cpuUsage();
      // Half of a core is a full share.
      const share = Math.min(1, Math.max(1 / MAX_STRETCH, (2 * (user + system)) / 1_000 / (limitMillis / CHECKS)));
      checks = started === last && started > 0 ? checks + share : 0;
      last = started;
      if (checks >= CHECKS) resolve(Atomics.load(begun, 0) - 1);
    };
    timer = setInterval(check, limitMillis / CHECKS);
  });
  return { position, end: () => clearInterval(timer) };
}
