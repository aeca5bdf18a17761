/**
 * Replaces faults that fail only together, because each shifts the timing for the next. No subset of them fails, but a
 * direct cause often does: one fault on the right call, or work that overlaps (`less-work.ts`).
 */
import type { CallFault, Plan } from '@barksim/sim-core';
import { changePlan, firstFailing, type FailingRun, type Stage, type StageContext } from './failing-run.ts';

const SEEDS_PER_FAULT = 3;
/** The plans of this many seeds have about all the faults that a scenario has for its calls. */
const DRAWN_PLANS = 48;
/** About a dozen things can happen to a call, so this covers two calls. */
const MAX_TARGETED_FAULTS = 24;

/** Removes single faults, and runs the rest with other seeds, which may have the same timing by chance. */
export function* replaceFaultsByChance(start: FailingRun): Stage {
  const { faults } = start.plan;
  const candidates = faults.toReversed().flatMap((removed) => {
    const fewer = changePlan(start, { faults: faults.filter((fault) => fault !== removed) });
    return Array.from({ length: SEEDS_PER_FAULT }, (_, seed) => ({ ...fewer, seed: String(seed) }));
  });
  const smallest = yield* firstFailing(start, candidates);
  return smallest === start ? start : yield* replaceFaultsByChance(smallest);
}

/**
 * Replaces several faults by one, on the first call of a kind. It is a fault that the scenario draws, because the
 * properties need not hold under others.
 */
export function* replaceFaultsByOne(start: FailingRun, { draw }: StageContext): Stage {
  const { plan, affectedCalls } = start;
  if (plan.faults.length < 2) return start;
  const hits = affectedCalls.map(({ position }) => (plan.faults[position] as CallFault).call);
  // The calls that the faults have hit last come first. A fault without a duration needs no timeout to explain it.
  const rankOf = ({ fault }: TargetedFault): number =>
    -2 * hits.lastIndexOf(fault.call) + (fault.durationMicros === undefined ? 0 : 1);
  const targeted = targetedFaultsFor(plan, draw(DRAWN_PLANS)).sort((left, right) => rankOf(left) - rankOf(right));
  const candidates = targeted.slice(0, MAX_TARGETED_FAULTS).map(({ fault: { count: _count, ...fault }, drawn }) => {
    const { faultsEndMicros = drawn.faultsEndMicros } = plan;
    if (faultsEndMicros === undefined) return changePlan(start, { faults: [{ ...fault, occurrence: 1 }] });
    return changePlan(start, { faults: [{ ...fault, occurrence: 1, until: faultsEndMicros }], faultsEndMicros });
  });
  return yield* firstFailing(start, candidates);
}

interface TargetedFault {
  readonly fault: CallFault;
  /** The plan that it comes from. */
  readonly drawn: Plan;
}

/** Returns the earliest fault for each call and action. Other settings may have other nodes, and allow other faults. */
function targetedFaultsFor(plan: Plan, plans: readonly Plan[]): TargetedFault[] {
  const clusterOf = ({ settings, nodeCounts }: Plan): string => JSON.stringify([settings, nodeCounts]);
  const earliest = new Map<string, TargetedFault>();
  for (const drawn of plans) {
    if (clusterOf(drawn) !== clusterOf(plan)) continue;
    for (const fault of drawn.faults) {
      if (fault.kind !== 'call-fault' || fault.call === undefined || fault.follows !== undefined) continue;
      const key = JSON.stringify([fault.nodes, fault.call, fault.action, fault.code]);
      if (fault.at < (earliest.get(key)?.fault.at ?? Infinity)) earliest.set(key, { fault, drawn });
    }
  }
  return [...earliest.values()];
}
