/** Runs the shrinker's candidates in a worker thread left over from a campaign. */
import { callFromEventLoop, setTraps, type Profile, type Scenario } from '@barksim/sim-core';
import { loadScenario } from '../seeds/load-scenario.ts';
import { runStoppable } from '../seeds/stoppable.ts';
import { readOwnTime, wallMillis } from '../seeds/time-limit.ts';
import { execute, judge, type CandidateSetup, type Outcome } from './candidate-runner.ts';
import { isSmallEnough, type Candidate } from './failing-run.ts';

export interface CandidateTask {
  readonly catalogUrl: string;
  readonly scenario: string;
  /** The results of the scenario's profiling run, if available, so that the thread needn't repeat it. */
  readonly profile: Profile | undefined;
  readonly setup: CandidateSetup;
  readonly candidates: readonly Candidate[];
  /** A shared-memory flag that is set to 1 when the outcomes are no longer needed. */
  readonly isCanceled: Int32Array;
}

export interface TimedOutcome extends Outcome {
  readonly processorMillis: number;
}

/** Runs candidates in order, and stops at the first that reproduces the failure, which makes the rest obsolete. */
export default async function runCandidates(task: CandidateTask): Promise<TimedOutcome[]> {
  // The campaign sets these traps too, but it may never have used this thread.
  if (task.setup.found.options.strict) setTraps();
  const scenario = await loadScenario(task.catalogUrl, task.scenario);
  if (scenario.learning !== undefined) scenario.learning.profile ??= task.profile;
  return callFromEventLoop(() => {
    scenario.prepare?.();
    const { setup, candidates } = task;
    const start = { processorMillis: readOwnTime(), wallMillis: wallMillis() };
    const outcomes: Outcome[] = [];
    // Use one time limit for the whole batch, because setting one up takes longer than a short run.
    const { end } = runStoppable(() => addOutcomes(outcomes, scenario, task), setup.limitMillis);
    if (end !== 'done' && outcomes.length === 0) outcomes.push(judge(scenario, setup, candidates[0]!, undefined));
    // Cap this at the wall-clock time, because outside Linux the CPU time includes other threads.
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
      // The error may be specific to this thread, such as a server that failed to start.
      return;
    }
  }
}
