/** Looks for a smaller failure with other seeds. */
import { changePlan, type FailingRun, type Stage } from './failing-run.ts';
import { stepsOf } from './fewer-steps.ts';

const SEEDS = 1_000;
const SEEDS_WITH_SAME_PLAN = 300;
const SEEDS_PER_FAULT = 3;

/** Runs further seeds of the scenario. */
export function* tryOtherSeeds(start: FailingRun): Stage {
  return yield* trySeeds(start, SEEDS, () => undefined);
}

/** Runs the same plan with other seeds: messages then take other times, and clients invoke other operations. */
export function* trySamePlan(start: FailingRun): Stage {
  return yield* trySeeds(start, SEEDS_WITH_SAME_PLAN, ({ plan }) => plan);
}

/**
 * Removes faults that only brought about a certain timing. Other seeds may have this timing by chance, and so may steps
 * that start together.
 */
export function* replaceFaultsByTiming(start: FailingRun): Stage {
  const { faults, workload } = start.plan;
  const steps = stepsOf(start);
  const candidates = faults.toReversed().flatMap((removed) => {
    const fewer = changePlan(start, { faults: faults.filter((fault) => fault !== removed) });
    return Array.from({ length: SEEDS_PER_FAULT }, (_, seed) => ({ ...fewer, seed: String(seed) }));
  });
  if (faults.length > 0 && steps.length > 1) {
    const together = steps.map((step) => ({ ...step, atMicros: steps[0]!.atMicros }));
    candidates.unshift(changePlan(start, { faults: [], workload: { ...workload!, steps: together } }));
  }
  for (const candidate of candidates) {
    const failing = yield candidate;
    if (failing !== undefined) return yield* replaceFaultsByTiming(failing);
  }
  return start;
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
