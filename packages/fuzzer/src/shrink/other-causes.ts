/**
 * Shrinks failures that need several faults only because each one shifts the timing for the next. Removing any of them
 * hides the failure, so we look for a more direct cause instead, such as one fault on the right call, or workload steps
 * that run concurrently (see `less-work.ts`).
 */
import { precedesBoot, type CallFault, type Plan } from '@barksim/sim-core';
import { standsFor } from '@barksim/sim-core/internal';
import { changePlan, firstFailing, type FailingRun, type Stage, type StageContext } from './failing-run.ts';

const SEEDS_PER_FAULT = 3;
/** Number of plans to draw, which is enough to cover nearly all of a scenario's call faults. */
const DRAWN_PLANS = 48;
/**
 * Maximum number of faults that `replaceFaultsByOne` tries. A call can fail in about a dozen ways, so this covers two
 * kinds of calls.
 */
const MAX_TARGETED_FAULTS = 24;

/** Removes one fault at a time and tries other seeds, which may produce the same timing by chance. */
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
 * Tries replacing several faults with a single fault on one call, such as the first `POST /orders`. It only tries
 * faults that the scenario itself can generate, because its properties aren't required to hold under any others.
 */
export function* replaceFaultsByOne(start: FailingRun, { draw }: StageContext): Stage {
  const { plan, affectedCalls } = start;
  if (plan.faults.length < 2) return start;
  const hits = affectedCalls.map(({ position }) => (plan.faults[position] as CallFault).call);
  // Prefer the most recently hit calls, then faults without a duration, which are easier to explain.
  const rankOf = ({ fault }: TargetedFault): number =>
    -2 * hits.findLastIndex((hit) => standsFor(hit, fault.call!)) + (fault.durationMicros === undefined ? 0 : 1);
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
  /** The plan that the fault came from. */
  readonly drawn: Plan;
}

/**
 * Collects the call faults in `plans`. If several break the same kind of call in the same way, only the earliest is
 * kept. Skips plans whose settings or node counts differ from `plan`'s, because their faults may not apply.
 */
function targetedFaultsFor(plan: Plan, plans: readonly Plan[]): TargetedFault[] {
  const clusterOf = ({ settings, nodeCounts }: Plan): string => JSON.stringify([settings, nodeCounts]);
  const earliest = new Map<string, TargetedFault>();
  for (const drawn of plans) {
    if (clusterOf(drawn) !== clusterOf(plan)) continue;
    for (const fault of drawn.faults) {
      if (fault.kind !== 'call-fault' || fault.call === undefined || fault.follows !== undefined) continue;
      if (precedesBoot(fault)) continue;
      const key = JSON.stringify([fault.nodes, fault.call, fault.action, fault.code, fault.survives]);
      if (fault.at < (earliest.get(key)?.fault.at ?? Infinity)) earliest.set(key, { fault, drawn });
    }
  }
  return [...earliest.values()];
}
