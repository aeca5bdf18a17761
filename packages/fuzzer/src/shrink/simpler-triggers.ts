/**
 * Shrinks a failure whose faults were triggered by events, such as elections. Any change to the run shifts those
 * events, so faults replayed at fixed times would usually miss them. These stages simplify the triggers instead.
 */
import type { Plan, Trigger } from '@barksim/sim-core';
import { applyChange } from '../simpler-plan.ts';
import {
  firstFailing,
  isMuchSmaller,
  sizeOf,
  withoutParts,
  type FailingRun,
  type Stage,
  type StageContext,
  type StartStage,
} from './failing-run.ts';
import { limitFreshRun, trySeeds } from './other-seeds.ts';

/** Number of extra seeds to try for each change, after the smallest run's own seed. */
const SEEDS_PER_CHANGE = 12;
const MAX_MISSES_WITH_SAME_TRIGGERS = 80;

type Change = (plan: Plan) => Plan | undefined;
type OtherSeeds = () => readonly string[];

/**
 * Simplifies triggers and settings, and tries other seeds, until the run stops shrinking. A pass that makes the run
 * larger is rolled back.
 */
export function* shrinkTriggers(start: FailingRun): Generator<StartStage, FailingRun, FailingRun> {
  let best = start;
  for (let hasGained = true; hasGained && best.plan.drawn !== undefined;) {
    let smallest = best;
    for (const stage of [simplifyTriggers, simplifyTriggeredSettings, trySameTriggers]) smallest = yield stage;
    hasGained = isMuchSmaller(smallest, best);
    if (sizeOf(smallest) <= sizeOf(best)) best = smallest;
    else yield () => firstFailing(best, []);
  }
  return best;
}

/** Removes timed faults and triggers without trying other seeds. Used when runs are slow, as with Node.js processes. */
export function removeTriggers(start: FailingRun): Stage {
  return removeWith(start, () => []);
}

function* removeWith(start: FailingRun, otherSeeds: OtherSeeds): Stage {
  let smallest = yield* tryChange(start, otherSeeds, (plan) => ({ ...plan, faults: [] }));
  for (const triggers of withoutParts(() => smallest.plan.drawn?.triggers ?? [], countTriggers(smallest) >> 1))
    smallest = yield* tryChange(smallest, otherSeeds, (plan) => ({ ...plan, triggers }));
  return smallest;
}

/** Removes faults and triggers, then strips the probabilities and delays from the remaining triggers. */
function* simplifyTriggers(start: FailingRun, context: StageContext): Stage {
  let smallest = yield* removeWith(start, newSeedsOf(context));
  for (let position = 0; position < countTriggers(smallest); position += 1) {
    for (const simplify of SIMPLER_TRIGGERS) {
      const change: Change = (plan) => ({
        ...plan,
        triggers: plan.triggers!.map((each, at) => (at === position ? simplify(each) : each)),
      });
      smallest = yield* tryChange(smallest, newSeedsOf(context), change);
    }
  }
  return smallest;
}

const SIMPLER_TRIGGERS: readonly ((trigger: Trigger) => Trigger)[] = [
  ({ ppm: _ppm, ...trigger }) => trigger,
  ({ delayMicros: _delay, ...trigger }) => trigger,
  ({ calmMicros: _calm, ...trigger }) => trigger,
  (trigger) => ({ ...trigger, endsOthers: true }),
];

/** Applies the simplifications that the scenario offers. */
function* simplifyTriggeredSettings(start: FailingRun, context: StageContext): Stage {
  const { scenario } = context;
  let smallest = start;
  for (const simplify of scenario.simplifications ?? []) {
    const { atMicros } = smallest;
    smallest = yield* tryChange(smallest, newSeedsOf(context), (plan) =>
      applyChange(scenario, { plan, atMicros }, simplify),
    );
  }
  return smallest;
}

/** Looks for a seed where the same triggers cause the violation with fewer events or faults. */
function trySameTriggers(start: FailingRun, { newSeed }: StageContext): Stage {
  return trySeeds(
    start,
    () => MAX_MISSES_WITH_SAME_TRIGGERS,
    (smallest) => {
      const plan = asDrawn(smallest.plan);
      const maxSize = sizeOf(smallest) - 1;
      return plan && { seed: newSeed(), plan, maxEvents: limitFreshRun(maxSize), maxSize };
    },
  );
}

function newSeedsOf({ newSeed }: StageContext): OtherSeeds {
  return () => Array.from({ length: SEEDS_PER_CHANGE }, newSeed);
}

function countTriggers({ plan }: FailingRun): number {
  return plan.drawn?.triggers.length ?? 0;
}

/** Tries a change with several seeds. Accepts a slightly larger run, since a simpler plan helps later steps. */
function* tryChange(start: FailingRun, otherSeeds: OtherSeeds, change: Change): Stage {
  const before = asDrawn(start.plan);
  const plan = before && change(before);
  if (plan === undefined || JSON.stringify(plan) === JSON.stringify(before)) return start;
  const maxSize = Math.ceil(1.2 * sizeOf(start));
  const candidates = [start.seed, ...otherSeeds()].map((seed) => ({ seed, plan, maxEvents: maxSize, maxSize }));
  return yield* firstFailing(start, candidates);
}

/**
 * Returns the plan as it was first generated, before the run turned its `triggers` or `rounds` into faults at fixed
 * times. Returns undefined if it had neither.
 */
export function asDrawn({ drawn, ...plan }: Plan): Plan | undefined {
  return drawn && { ...plan, ...drawn };
}
