/** A defect or an outage in the gallery: a run that fails, and a control in which the same run passes. */
import { firstSeeds } from '@barksim/fuzzer';
import type { Incident } from '@barksim/scenarios';
import {
  callFromEventLoop,
  counted,
  failureOf,
  originOf,
  runSeed,
  usualEndMicros,
  type Failure,
  type Plan,
  type Scenario,
} from '@barksim/sim-core';
import { span } from '../../output/numbers.ts';
import { runCampaign } from '../../runs/runs.ts';

export interface Exhibit {
  readonly broken: Scenario;
  /** The bug to plant in `broken`. */
  readonly planted: { readonly bug?: string };
  readonly control: Scenario;
  readonly seed: string;
  /** A shrunk run. Without it, the seed draws the plan. */
  readonly saved?: Failure;
}

export interface ExhibitResult {
  readonly isGood: boolean;
  readonly text: string;
}

const MAX_HUNTED_SEEDS = 2_000;

export function exhibitOfIncident({ scenario, bug }: Incident): Exhibit {
  return { broken: scenario, planted: { bug }, control: scenario, seed: '0' };
}

export function reproduce({ broken, planted, seed, saved }: Exhibit): Failure | undefined {
  const options = { ...planted, ...(saved && wholeRun(broken, saved.plan)) };
  const failure = failureOf(broken, runSeed(broken, seed, options), options);
  return failure && { ...failure, ...(saved && originOf(saved)) };
}

/** The control must not pass only because its run ends at the time of the violation. */
function wholeRun(scenario: Scenario, plan: Plan): { plan: Plan; untilMicros: number } {
  return { plan, untilMicros: usualEndMicros(scenario, plan) };
}

/** Runs the control with the seed and the faults of a failure. */
export function passesControl({ control }: Exhibit, { seed, plan }: Failure): boolean {
  return runSeed(control, seed, wholeRun(control, plan)).verdict === 'pass';
}

/** The seed of a saved run fails only together with its plan. */
function nameExhibit({ seed, saved }: Exhibit): string {
  return saved === undefined ? `seed ${seed}` : 'the saved run';
}

export function check(exhibit: Exhibit): ExhibitResult {
  const failure = reproduce(exhibit);
  if (failure === undefined) return { isGood: false, text: `${nameExhibit(exhibit)} does not fail any more` };
  const expected = exhibit.saved?.violation.property;
  const { property } = failure.violation;
  if (expected !== undefined && property !== expected)
    return { isGood: false, text: `${nameExhibit(exhibit)} violates "${property}" instead of "${expected}"` };
  return withControl(exhibit, failure, `${nameExhibit(exhibit)} violates "${property}"`);
}

/** Searches from seed 0, without the saved run. */
export async function hunt(exhibit: Exhibit): Promise<ExhibitResult> {
  const { broken: scenario, planted: run } = exhibit;
  const { failures, seedsRun, wallMillis } = await runCampaign({
    scenario,
    run,
    seeds: firstSeeds(MAX_HUNTED_SEEDS),
    bail: true,
    checksSample: false,
  });
  const effort = `${counted(seedsRun, 'seed')} in ${span(wallMillis * 1_000)}`;
  const failure = failures[0]?.failure;
  if (failure === undefined) return { isGood: false, text: `no failure (${effort})` };
  return callFromEventLoop(() => withControl(exhibit, failure, `seed ${failure.seed} fails (${effort})`));
}

function withControl(exhibit: Exhibit, failure: Failure, finding: string): ExhibitResult {
  const isGood = passesControl(exhibit, failure);
  return { isGood, text: `${finding}, control ${isGood ? 'passes' : 'fails too'}` };
}
