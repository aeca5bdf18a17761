/** Looks for a smaller failure with other seeds. */
import type { FailingRun, Stage } from './failing-run.ts';

/** The shrinker may draw a plan from each seed below this number. */
export const SEEDS = 1_000;
const SEEDS_WITH_SAME_PLAN = 300;

/** Runs further seeds of the scenario. */
export function* tryOtherSeeds(start: FailingRun): Stage {
  return yield* trySeeds(start, SEEDS, () => undefined);
}

/** Runs the same plan with other seeds: messages then take other times, and clients invoke other operations. */
export function* trySamePlan(start: FailingRun): Stage {
  return yield* trySeeds(start, SEEDS_WITH_SAME_PLAN, ({ plan }) => plan);
}

function* trySeeds(
  start: FailingRun,
  count: number,
  planOf: (smallest: FailingRun) => FailingRun['plan'] | undefined,
): Stage {
  let smallest = start;
  for (let seed = 0; seed < count; seed += 1) {
    const candidate = { seed: String(seed), plan: planOf(smallest), maxEvents: smallest.events - 1 };
    smallest = (yield candidate) ?? smallest;
  }
  return smallest;
}
