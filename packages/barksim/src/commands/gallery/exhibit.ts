/**
 * A defect or outage in the gallery. It pairs a failing scenario with a control, which passes under the same faults.
 */
import { firstSeeds } from '@barksim/fuzzer';
import type { Incident } from '@barksim/scenarios';
import {
  callFromEventLoop,
  counted,
  failureOf,
  originOf,
  runSeed,
  usualEndMicros,
  withoutServerRecordings,
  type Failure,
  type Plan,
  type Scenario,
} from '@barksim/sim-core';
import { span } from '../../output/numbers.ts';
import { runCampaign } from '../../runs/runs.ts';

export interface Exhibit {
  readonly broken: Scenario;
  /** The known bug to turn on when running the `broken` scenario. */
  readonly planted: { readonly bug?: string };
  readonly control: Scenario;
  readonly seed: string;
  /** A shrunk run to replay. If omitted, the plan is generated from the seed. */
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

/** Returns options for a full-length run, so that the bug-free variant can't pass just by stopping early. */
function wholeRun(scenario: Scenario, plan: Plan): { plan: Plan; untilMicros: number } {
  return { plan, untilMicros: usualEndMicros(scenario, plan) };
}

/** Whether the scenario's bug-free variant passes with the failure's seed and faults. */
export function passesControl({ control }: Exhibit, { seed, plan }: Failure): boolean {
  // The control sends other requests, so it needs the real servers, which may not be the recorded builds.
  return runSeed(control, seed, wholeRun(control, withoutServerRecordings(plan))).verdict === 'pass';
}

export function check(exhibit: Exhibit): ExhibitResult {
  // Omit a saved run's seed, because the seed alone wouldn't reproduce the failure.
  const run = exhibit.saved === undefined ? `seed ${exhibit.seed}` : 'the saved run';
  const failure = reproduce(exhibit);
  if (failure === undefined) return { isGood: false, text: `${run} no longer fails` };
  const expected = exhibit.saved?.violation.property;
  const { property } = failure.violation;
  if (expected !== undefined && property !== expected)
    return { isGood: false, text: `${run} violates "${property}" instead of "${expected}"` };
  return withControl(exhibit, failure, `${run} violates "${property}"`);
}

/** Tries seeds in order, starting at 0, until one fails. Ignores the saved run. */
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
