/** Detects worker threads that do not reach the first run of their task. `seed-watch.ts` watches them from there on. */

/** Least wall-clock time for a start. A short limit for seeds is no reason to doubt a busy machine. */
const MIN_START_MILLIS = 30_000;
const CHECK_MILLIS = 1_000;

/** The phases of a task. `patience` is the limit of a phase, as a multiple of the time for a start. */
const PHASES = {
  queued: { patience: 1, problem: 'no worker thread has started' },
  loading: {
    patience: 1,
    problem: 'a worker thread has not loaded the scenario',
    advice: 'Look for a top-level await or a loop in its file, and in the files that it imports',
  },
  // Migrations may take long, and have limits of their own.
  preparing: {
    patience: 20,
    problem: 'a worker thread has not prepared the servers of the scenario',
    advice: 'Check that their migrations end',
  },
  running: { patience: Infinity, problem: '' },
} as const;

export type Phase = keyof typeof PHASES;

const NAMES = Object.keys(PHASES) as Phase[];

/** Shared memory with the phase of one task. */
export type SharedPhase = Int32Array;

/** Called by the worker thread. A task never returns to an earlier phase. */
export function reportPhase(shared: SharedPhase, phase: Phase): void {
  Atomics.store(shared, 0, Math.max(Atomics.load(shared, 0), NAMES.indexOf(phase)));
}

const phaseOf = (shared: SharedPhase): Phase => NAMES[Atomics.load(shared, 0)]!;

/** No seed has run, so there is no verdict. */
export class StartError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'StartError';
    // The stack would only show a timer.
    this.stack = String(this);
  }
}

/** Watches the tasks of one pool. */
export class StartWatch {
  readonly #limitMillis: number;
  readonly #tasks = new Set<SharedPhase>();

  constructor(seedLimitMillis: number) {
    this.#limitMillis = Math.max(MIN_START_MILLIS, seedLimitMillis);
  }

  /** Calls `run`, whose task reports its phases. Rejects with StartError if a phase does not end. */
  watch<Result>(run: (shared: SharedPhase) => Promise<Result>): Promise<Result> {
    const shared: SharedPhase = new Int32Array(new SharedArrayBuffer(4));
    this.#tasks.add(shared);
    let timer: NodeJS.Timeout | undefined;
    const stuck = new Promise<never>((_resolve, reject) => {
      let [last, waitedMillis] = [phaseOf(shared), 0];
      // Counts checks instead of reading a clock: this thread may have been blocked itself.
      timer = setInterval(() => {
        const phase = phaseOf(shared);
        const waitsForTurn = phase === 'queued' && [...this.#tasks].some((other) => phaseOf(other) !== 'queued');
        waitedMillis = phase === last && !waitsForTurn ? waitedMillis + CHECK_MILLIS : 0;
        last = phase;
        if (waitedMillis >= PHASES[phase].patience * this.#limitMillis) reject(startError(phase, waitedMillis));
      }, CHECK_MILLIS);
    });
    return Promise.race([run(shared), stuck]).finally(() => {
      clearInterval(timer);
      this.#tasks.delete(shared);
    });
  }
}

function startError(phase: Phase, waitedMillis: number): StartError {
  const { problem, advice }: { problem: string; advice?: string } = PHASES[phase];
  const sentences = [`${problem} after ${waitedMillis / 1_000} s`, advice, 'If it is only slow, raise --seed-time'];
  return new StartError(sentences.filter(Boolean).join('. '));
}
