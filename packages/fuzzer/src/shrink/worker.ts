/** Runs the shrinker's candidates in a worker thread of a finished campaign. */
import { callFromEventLoop, setTraps, type Profile, type Scenario } from '@barksim/sim-core';
import { loadScenario } from '../seeds/load-scenario.ts';
import { runStoppable } from '../seeds/stoppable.ts';
import { readOwnTime, wallMillis } from '../seeds/time-limit.ts';
import { execute, judge, type CandidateSetup, type Outcome } from './candidate-runner.ts';
import { isSmallEnough, type Candidate } from './failing-run.ts';

export interface CandidateTask {
  readonly catalogUrl: string;
  readonly scenario: string;
  /** Spares the thread a profiling run. */
  readonly profile: Profile | undefined;
  readonly setup: CandidateSetup;
  readonly candidates: readonly Candidate[];
  /** Shared memory. Its only element becomes 1 when the outcomes are no longer needed. */
  readonly isCanceled: Int32Array;
}

export interface TimedOutcome extends Outcome {
  readonly processorMillis: number;
}

/** Stops after the first candidate that counts, because the later ones assume that none does. */
export default async function runCandidates(task: CandidateTask): Promise<TimedOutcome[]> {
  // As in the campaign, which may not have used this thread.
  if (task.setup.found.options.strict) setTraps();
  const scenario = await loadScenario(task.catalogUrl, task.scenario);
  if (scenario.learning !== undefined) scenario.learning.profile ??= task.profile;
  return callFromEventLoop(() => {
    scenario.prepare?.();
    const { setup, candidates } = task;
    const start = { processorMillis: readOwnTime(), wallMillis: wallMillis() };
    const outcomes: Outcome[] = [];
    // One limit for the whole batch, because setting it takes longer than a short run.
    const { end } = runStoppable(() => addOutcomes(outcomes, scenario, task), setup.limitMillis);
    if (end !== 'done' && outcomes.length === 0) outcomes.push(judge(scenario, setup, candidates[0]!, undefined));
    // Except on Linux, the processor time includes the other threads.
    const millis = Math.min(readOwnTime() - start.processorMillis, wallMillis() - start.wallMillis);
    return outcomes.map((outcome) => ({ ...outcome, processorMillis: millis / outcomes.length }));
  });
}

function addOutcomes(outcomes: Outcome[], scenario: Scenario, { setup, candidates, isCanceled }: CandidateTask): void {
  for (const candidate of candidates.slice(outcomes.length)) {
    if (Atomics.load(isCanceled, 0) === 1) return;
    try {
      const outcome = judge(scenario, setup, candidate, execute(scenario, setup, candidate));
      outcomes.push(outcome);
      if (outcome.failing !== undefined && isSmallEnough(outcome.failing, candidate)) return;
    } catch {
      // The error may be this thread's own, such as a server that it cannot start.
      return;
    }
  }
}
