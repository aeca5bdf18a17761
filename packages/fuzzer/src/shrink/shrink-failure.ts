/**
 * Shrinks a failure: looks for a run that violates the same property with fewer events, fewer faults and simpler
 * settings. Every step is a run of its own. The result depends only on the scenario, the failure and the budget.
 */
import { callFromEventLoop, nodeKindsOf, type Failure, type Scenario } from '@barksim/sim-core';
import { CandidateRunner } from './candidate-runner.ts';
import type { FailingRun, Stage } from './failing-run.ts';
import { removeFaults, simplifyFaults } from './fewer-faults.ts';
import { dropMessages, restoreMessages, silenceLinks, type Trace } from './fewer-messages.ts';
import { removeSteps } from './fewer-steps.ts';
import { tryOtherSeeds, trySamePlan } from './other-seeds.ts';
import { leaveSchedule, removeInputs, shortenPauses } from './recorded-runs.ts';
import { simplifySettings } from './simpler-settings.ts';

export interface ShrinkOptions {
  /** Ends the search after about this many events. Default: 10 million, or 200,000 for scenarios with processes. */
  readonly maxEvents?: number;
  readonly onProgress?: (progress: ShrinkProgress) => void;
  /** Ends the search early. The result is the smallest failure so far. */
  readonly signal?: AbortSignal;
}

export interface ShrinkProgress {
  /** Number of events of the smallest failure so far. */
  readonly smallestEvents: number;
  readonly runs: number;
  /** Number of events of all runs. */
  readonly events: number;
  readonly maxEvents: number;
}

/** For state machines. Kinds of nodes with slower events get fewer. */
const DEFAULT_MAX_EVENTS = 10_000_000;
/** So that a rare failure leaves enough for the other stages. */
const MAX_SHARE_OF_STAGE = 0.25;

type StartStage = (start: FailingRun, scenario: Scenario, trace: Trace) => Stage;

const REPEATED_STAGES: readonly StartStage[] = [
  removeInputs,
  shortenPauses,
  removeFaults,
  removeSteps,
  simplifySettings,
  removeFaults,
  trySamePlan,
  silenceLinks,
  dropMessages,
];

const LAST_STAGES: readonly ((start: FailingRun) => Stage)[] = [removeFaults, simplifyFaults, restoreMessages];

/** Returns the smallest failure that was found, or undefined if the failure does not occur any more. */
export async function shrinkFailure(
  scenario: Scenario,
  failure: Failure,
  { onProgress, signal, ...options }: ShrinkOptions = {},
): Promise<Failure | undefined> {
  const steps = shrinkInSteps(scenario, failure, options);
  for (;;) {
    const { done, value } = await callFromEventLoop(() => steps.next(signal?.aborted));
    if (done === true) return value;
    onProgress?.(value);
  }
}

/** Like `shrinkFailure`, but pauses after every run. `next(true)` ends the search. */
function* shrinkInSteps(
  scenario: Scenario,
  failure: Failure,
  {
    maxEvents = Math.ceil(DEFAULT_MAX_EVENTS / Math.max(...nodeKindsOf(scenario).map(({ eventCost }) => eventCost))),
  }: Pick<ShrinkOptions, 'maxEvents'> = {},
): Generator<ShrinkProgress, Failure | undefined, boolean | undefined> {
  const runner = new CandidateRunner(scenario, failure);
  const found = runner.runOriginal();
  if (found === undefined) return undefined;
  let smallest = found;

  /** Returns whether the search goes on. */
  function* run(stage: Stage): Generator<ShrinkProgress, boolean, boolean | undefined> {
    const lastEvents = runner.events + maxEvents * MAX_SHARE_OF_STAGE;
    for (let step = stage.next(); step.done !== true && runner.events < lastEvents;) {
      const failing = runner.run(step.value);
      smallest = failing ?? smallest;
      const { runs, events } = runner;
      const isStopped = yield { smallestEvents: smallest.events, runs, events, maxEvents };
      if (isStopped === true || events >= maxEvents) return false;
      step = stage.next(failing);
    }
    return true;
  }

  // Other seeds would not have the inputs of a recording.
  let goesOn = yield* run(smallest.plan.inputs === undefined ? tryOtherSeeds(smallest) : leaveSchedule(smallest));
  // A run that still follows its schedule allows no changes.
  goesOn &&= smallest.plan.schedule === undefined;
  for (let before = Infinity; goesOn && smallest.events < before;) {
    before = smallest.events;
    for (const stage of REPEATED_STAGES) goesOn &&= yield* run(stage(smallest, scenario, runner.trace));
  }
  for (const stage of LAST_STAGES) goesOn &&= yield* run(stage(smallest));
  return runner.failureOf(smallest);
}
