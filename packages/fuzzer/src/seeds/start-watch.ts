/** Detects worker threads that get stuck before a task's first run. After that, `seed-watch.ts` takes over. */
import { ScenarioError } from '@barksim/sim-core';

/** A worker always gets this long to start, however short the time limit per seed, since the machine may be busy. */
const MIN_START_MILLIS = 30_000;
const CHECK_MILLIS = 1_000;

/** The phases of a task. Each phase's time limit is the startup timeout multiplied by `timeoutFactor`. */
const PHASES = {
  queued: { timeoutFactor: 1, problem: 'no worker thread started' },
  loading: {
    timeoutFactor: 1,
    problem: 'a worker thread did not load the scenario',
    advice: 'Look for a top-level await or an infinite loop in the scenario file and its imports',
  },
  // Migrations can be slow, and have their own time limits.
  preparing: {
    timeoutFactor: 20,
    problem: "a worker thread did not prepare the scenario's servers",
    advice: 'Check that their migrations finish',
  },
  running: { timeoutFactor: Infinity, problem: '' },
} as const;

export type Phase = keyof typeof PHASES;

const NAMES = Object.keys(PHASES) as Phase[];

/** Shared memory that holds a task's current phase. */
export type SharedPhase = Int32Array;

/** Records that a worker thread's task has reached `phase`. Does nothing if it is already in a later phase. */
export function reportPhase(shared: SharedPhase, phase: Phase): void {
  Atomics.store(shared, 0, Math.max(Atomics.load(shared, 0), NAMES.indexOf(phase)));
}

const phaseOf = (shared: SharedPhase): Phase => NAMES[Atomics.load(shared, 0)]!;

/** Thrown when a worker doesn't start in time. No seed has run at that point, so there is no verdict. */
export class StartError extends Error {
  override readonly name = 'StartError';
  /** The stack would only show a timer. */
  override readonly stack = String(this);
}

/** Watches the tasks of one pool. */
export class StartWatch {
  readonly #limitMillis: number;
  readonly #tasks = new Set<SharedPhase>();

  constructor(seedLimitMillis: number) {
    this.#limitMillis = Math.max(MIN_START_MILLIS, seedLimitMillis);
  }

  /**
   * Calls `run` with shared memory for the task to report its phase in. Rejects with StartError if a phase times out,
   * and with ScenarioError if the scenario fails to load.
   */
  watch<Result>(run: (shared: SharedPhase) => Promise<Result>): Promise<Result> {
    const shared: SharedPhase = new Int32Array(new SharedArrayBuffer(4));
    this.#tasks.add(shared);
    let timer: NodeJS.Timeout | undefined;
    const stuck = new Promise<never>((_resolve, reject) => {
      let last = phaseOf(shared);
      let waitedMillis = 0;
      // Count ticks instead of reading a clock, because this thread may itself have been blocked.
      timer = setInterval(() => {
        const phase = phaseOf(shared);
        const waitsForTurn = phase === 'queued' && [...this.#tasks].some((other) => phaseOf(other) !== 'queued');
        waitedMillis = phase === last && !waitsForTurn ? waitedMillis + CHECK_MILLIS : 0;
        last = phase;
        if (waitedMillis >= PHASES[phase].timeoutFactor * this.#limitMillis) reject(startError(phase, waitedMillis));
      }, CHECK_MILLIS);
    });
    const running = run(shared).catch((error: unknown) => {
      if (phaseOf(shared) !== 'loading' || !(error instanceof Error) || isAboutThread(error)) throw error;
      const advice = 'Every worker thread loads the scenario again, so it has to work there too';
      throw new ScenarioError(`${error.message}. ${advice}`);
    });
    return Promise.race([running, stuck]).finally(() => {
      clearInterval(timer);
      this.#tasks.delete(shared);
    });
  }
}

/** Whether Node.js has stopped the thread itself, for example because it ran out of memory. */
function isAboutThread({ code }: NodeJS.ErrnoException): boolean {
  return String(code).startsWith('ERR_WORKER_');
}

function startError(phase: Phase, waitedMillis: number): StartError {
  const { problem, advice }: { problem: string; advice?: string } = PHASES[phase];
  const sentences = [`${problem} within ${waitedMillis / 1_000} s`, advice, 'If it is just slow, raise --seed-time'];
  return new StartError(sentences.filter(Boolean).join('. '));
}
