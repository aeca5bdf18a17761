/** Runs the shrinker's candidates in a worker thread of a finished campaign. */
import { callFromEventLoop, setTraps, type Profile } from '@barksim/sim-core';
import { loadScenario } from '../seeds/load-scenario.ts';
import { readOwnTime, wallMillis } from '../seeds/time-limit.ts';
import { runCandidate, type CandidateSetup, type Outcome } from './candidate-runner.ts';
import type { Candidate } from './failing-run.ts';

export interface CandidateTask {
  readonly catalogUrl: string;
  readonly scenario: string;
  /** Spares the thread a rehearsal. */
  readonly profile: Profile | undefined;
  readonly setup: CandidateSetup;
  readonly candidates: readonly Candidate[];
  /** Shared memory. Its only element becomes 1 when the outcomes are no longer needed. */
  readonly isCanceled: Int32Array;
}

export interface TimedOutcome extends Outcome {
  readonly processorMillis: number;
}

/** Stops after the first candidate that fails, because the later ones assume that it does not. */
export default async function runCandidates(task: CandidateTask): Promise<TimedOutcome[]> {
  // As in the campaign, which may not have used this thread.
  if (task.setup.found.options.strict) setTraps();
  const scenario = await loadScenario(task.catalogUrl, task.scenario);
  if (scenario.learning !== undefined) scenario.learning.profile ??= task.profile;
  return callFromEventLoop(() => {
    scenario.prepare?.();
    const outcomes: TimedOutcome[] = [];
    for (const candidate of task.candidates) {
      if (Atomics.load(task.isCanceled, 0) === 1 || outcomes.at(-1)?.failing !== undefined) break;
      const start = { processorMillis: readOwnTime(), wallMillis: wallMillis() };
      const outcome = runCandidate(scenario, task.setup, candidate);
      // The error may be this thread's own, such as a server that it cannot start.
      if (outcome.hasThrown === true) break;
      // Except on Linux, the processor time includes the other threads.
      const processorMillis = Math.min(readOwnTime() - start.processorMillis, wallMillis() - start.wallMillis);
      outcomes.push({ ...outcome, processorMillis });
    }
    return outcomes;
  });
}
