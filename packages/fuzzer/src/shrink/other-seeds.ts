/** Looks for a smaller failure with other seeds. */
import { countFaults, type Plan, type Scenario } from '@barksim/sim-core';
import { SEEDS } from '../seed-options.ts';
import { applyChange } from '../simpler-plan.ts';
import {
  EVENTS_PER_FAULT,
  MAX_MISSES,
  sizeOf,
  type Candidate,
  type FailingRun,
  type Stage,
  type StageContext,
} from './failing-run.ts';

/** A long run has more to gain from other seeds, so it gets more tries than `MAX_MISSES`. */
const EXTRA_MISSES = { perEvent: 0.25, max: 250 };
/** To be accepted, another seed must fail in at most 80% as many events as the smallest failing run so far. */
const MAX_SHARE = 0.8;
/** Setting up a run takes about as long as this many events, so ending it any sooner saves little. */
const SHORT_RUN_EVENTS = 300;

/** Tries the scenario's other seeds, each with its own plan. */
export function tryOtherSeeds(start: FailingRun): Stage {
  const maxMissesFor = ({ events }: FailingRun): number =>
    MAX_MISSES + Math.min(EXTRA_MISSES.max, events * EXTRA_MISSES.perEvent);
  return trySeeds(start, maxMissesFor, ({ events }, turn) => {
    const maxEvents = limitFreshRun(Math.floor(MAX_SHARE * events));
    return turn < SEEDS ? { seed: String(turn), plan: undefined, maxEvents } : undefined;
  });
}

/**
 * Returns the event limit for a run that draws its own faults, and only helps if it fails within `maxEvents`. Short
 * runs find about as many failures per event as long ones and gain more when they do, so long runs are cut to a third.
 */
export function limitFreshRun(maxEvents: number): number {
  return Math.min(maxEvents, SHORT_RUN_EVENTS + Math.floor(maxEvents / 3));
}

/**
 * Cycles through the plan and its simpler variants with new seeds. Almost any change alters how a seed runs, so a
 * variant that passes with one seed may well fail with another.
 */
export function trySimilarPlans(start: FailingRun, { scenario, newSeed }: StageContext): Stage {
  let variants = { of: start, plans: listVariants(scenario, start) };
  return trySeeds(
    start,
    () => MAX_MISSES,
    (smallest, turn) => {
      if (variants.of !== smallest) variants = { of: smallest, plans: listVariants(scenario, smallest) };
      const plan = variants.plans[turn % variants.plans.length]!;
      const maxEvents = sizeOf(smallest) - EVENTS_PER_FAULT * countFaults(plan);
      return { seed: newSeed(), plan, maxEvents, maxSize: sizeOf(smallest) - 1 };
    },
  );
}

function listVariants(scenario: Scenario, run: FailingRun): Plan[] {
  const { plan } = run;
  const withFewerFaults = plan.faults.map((_, position) => ({ ...plan, faults: plan.faults.toSpliced(position, 1) }));
  const simplified = (scenario.simplifications ?? []).flatMap((change) => applyChange(scenario, run, change) ?? []);
  return [plan, ...withFewerFaults, ...simplified];
}

/** Tries candidates until too many in a row are rejected or `candidateFor` runs out. */
export function* trySeeds(
  start: FailingRun,
  maxMissesFor: (smallest: FailingRun) => number,
  candidateFor: (smallest: FailingRun, turn: number) => Candidate | undefined,
): Stage {
  let smallest = start;
  let misses = 0;
  for (let turn = 0; misses < maxMissesFor(smallest); turn += 1) {
    const candidate = candidateFor(smallest, turn);
    if (candidate === undefined) break;
    const failing = yield candidate;
    misses = failing === undefined ? misses + 1 : 0;
    smallest = failing ?? smallest;
  }
  return smallest;
}
