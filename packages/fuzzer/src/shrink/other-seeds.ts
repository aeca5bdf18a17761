/** Looks for a smaller failure with other seeds. */
import { countFaults, type Plan, type Scenario } from '@barksim/sim-core';
import { SEEDS } from '../seed-options.ts';
import { applyChange } from '../simpler-plan.ts';
import {
  EVENTS_PER_FAULT,
  sizeOf,
  type Candidate,
  type FailingRun,
  type Stage,
  type StageContext,
} from './failing-run.ts';

/** A stage gives up after this many seeds in a row without a smaller run. */
const MAX_MISSES = { otherPlans: 400, similarPlans: 300 };
/** To be accepted, another seed must fail in at most 80% as many events as the smallest failing run so far. */
const MAX_SHARE = 0.8;

/** Tries the scenario's other seeds, each with its own plan. */
export function tryOtherSeeds(start: FailingRun): Stage {
  return trySeeds(start, MAX_MISSES.otherPlans, ({ events }, turn) =>
    turn < SEEDS ? { seed: String(turn), plan: undefined, maxEvents: Math.floor(MAX_SHARE * events) } : undefined,
  );
}

/**
 * Cycles through the plan and its simpler variants with new seeds. Almost any change alters how a seed runs, so a
 * variant that passes with one seed may well fail with another.
 */
export function trySimilarPlans(start: FailingRun, { scenario, newSeed }: StageContext): Stage {
  let variants = { of: start, plans: listVariants(scenario, start) };
  return trySeeds(start, MAX_MISSES.similarPlans, (smallest, turn) => {
    if (variants.of !== smallest) variants = { of: smallest, plans: listVariants(scenario, smallest) };
    const plan = variants.plans[turn % variants.plans.length]!;
    const maxEvents = sizeOf(smallest) - EVENTS_PER_FAULT * countFaults(plan);
    return { seed: newSeed(), plan, maxEvents, maxSize: sizeOf(smallest) - 1 };
  });
}

function listVariants(scenario: Scenario, run: FailingRun): Plan[] {
  const { plan } = run;
  const withFewerFaults = plan.faults.map((_, position) => ({ ...plan, faults: plan.faults.toSpliced(position, 1) }));
  const simplified = (scenario.simplifications ?? []).flatMap((change) => applyChange(scenario, run, change) ?? []);
  return [plan, ...withFewerFaults, ...simplified];
}

/** Tries candidates until `maxMisses` in a row are rejected or `candidateFor` runs out. */
export function* trySeeds(
  start: FailingRun,
  maxMisses: number,
  candidateFor: (smallest: FailingRun, turn: number) => Candidate | undefined,
): Stage {
  let smallest = start;
  let misses = 0;
  for (let turn = 0; misses < maxMisses; turn += 1) {
    const candidate = candidateFor(smallest, turn);
    if (candidate === undefined) break;
    const failing = yield candidate;
    misses = failing === undefined ? misses + 1 : 0;
    smallest = failing ?? smallest;
  }
  return smallest;
}
