/**
 * Runs the shrinker's candidates speculatively in worker threads.
 *
 * Each candidate depends on earlier outcomes, but most candidates are rejected, so the workers run ahead on the
 * assumption that all of them will be. The shrinker consumes outcomes in order and discards mispredictions, so its
 * result is the same for any number of workers.
 */
import type { Scenario } from '@barksim/sim-core';
import type { WorkerPool } from '../seeds/batch-runner.ts';
import { hasCostlyRuns } from '../seeds/seed-sequence.ts';
import type { CandidateSetup } from './candidate-runner.ts';
import type { Candidate } from './failing-run.ts';
import type { CandidateTask, TimedOutcome } from './worker.ts';

/** Batch size and queue depth. Cheap runs are batched, because one costs about as much as messaging a thread. */
const BATCHES = { cheap: { size: 12, perThread: 2 }, costly: { size: 1, perThread: 1 } };

interface StartedCandidate {
  /** The candidate as JSON. */
  readonly key: string;
  readonly outcome: Promise<TimedOutcome | undefined>;
}

/** Runs the shrinker's next candidates in advance, on the assumption that none of them reproduces the failure. */
export class Speculation {
  readonly #pool: WorkerPool;
  readonly #task: Omit<CandidateTask, 'candidates' | 'catalogUrl'>;
  readonly #predicted: Iterator<Candidate>;
  readonly #batchSize: number;
  readonly #maxStarted: number;
  readonly #started: StartedCandidate[] = [];
  /** The limit on candidates in flight. It starts low and doubles, as mispredicted runs take CPU from useful ones. */
  #window: number;

  constructor(pool: WorkerPool, scenario: Scenario, setup: CandidateSetup, predicted: Iterator<Candidate>) {
    const { size, perThread } = BATCHES[hasCostlyRuns(scenario) ? 'costly' : 'cheap'];
    const isCanceled = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    this.#pool = pool;
    this.#task = { scenario: scenario.name, profile: scenario.learning?.profile, setup, isCanceled };
    this.#predicted = predicted;
    this.#batchSize = size;
    this.#window = size;
    this.#maxStarted = size * perThread * pool.threadCount;
  }

  /** Returns a candidate's outcome, or undefined if it wasn't predicted or its worker failed. */
  async outcomeOf(candidate: Candidate): Promise<TimedOutcome | undefined> {
    while (this.#started.length + this.#batchSize <= this.#window && this.#startBatch()) {
      // One batch per iteration.
    }
    this.#window = Math.min(2 * this.#window, this.#maxStarted);
    const next = this.#started.shift();
    return next?.key === JSON.stringify(candidate) ? next.outcome : undefined;
  }

  /** Tells the workers to finish their current runs and skip the rest. */
  cancel(): void {
    Atomics.store(this.#task.isCanceled, 0, 1);
  }

  /** Sends the next batch to a worker. Returns false if there are no candidates left. */
  #startBatch(): boolean {
    const steps = Array.from({ length: this.#batchSize }, () => this.#predicted.next());
    const candidates = steps.flatMap((step) => (step.done === true ? [] : [step.value]));
    if (candidates.length === 0) return false;
    const program = new URL('../../dist/shrink/worker.js', import.meta.url);
    // If a worker fails, the shrinker runs the candidates itself, and any persistent error surfaces there.
    const outcomes = this.#pool.call<TimedOutcome[]>(program, { ...this.#task, candidates }).catch(() => []);
    for (const [position, candidate] of candidates.entries())
      this.#started.push({ key: JSON.stringify(candidate), outcome: outcomes.then((all) => all[position]) });
    return true;
  }
}
