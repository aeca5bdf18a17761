/** Shrinks a failing run by trying the simpler settings that the scenario lists in `simplifications`. */
import type { Intervention, Scenario, Simplification } from '@barksim/sim-core';
import { applyChange } from '../simpler-plan.ts';
import { changePlan, interventionsLeft, type FailingRun, type Stage, type StageContext } from './failing-run.ts';
import { addInterventions, lostMessages, restoreMessages } from './fewer-messages.ts';

export function* simplifySettings(start: FailingRun, { scenario }: StageContext): Stage {
  return yield* simplify(start, scenario, new Set(scenario.simplifications), []);
}

/** Like `simplifySettings`, but can also replace random message loss with a list of specific messages to drop. */
export function* simplifySettingsWithLosses(start: FailingRun, { scenario, found, trace }: StageContext): Stage {
  // Apply each simplification at most once, because two of them could undo each other.
  const left = new Set(scenario.simplifications);
  let smallest = start;
  for (;;) {
    smallest = yield* simplify(smallest, scenario, left, []);
    // With these losses made explicit, the failure may no longer need a lossy network.
    const lost = lostMessages(trace(smallest));
    const next = lost.length === 0 ? smallest : yield* simplify(smallest, scenario, left, lost);
    if (next === smallest) return smallest;
    const fewer = interventionsLeft(next, found) < 0 ? yield* restoreMessages(next) : next;
    // A lossy network is easier to read than a long list of losses.
    if (interventionsLeft(fewer, found) < 0) return smallest;
    smallest = fewer;
  }
}

/**
 * Simplifies the settings for as long as the run keeps failing. `added` lists message drops to add to each attempt. If
 * there are any, stops after the first simplification that still fails.
 */
function* simplify(
  start: FailingRun,
  scenario: Scenario,
  left: Set<Simplification>,
  added: readonly Intervention[],
): Stage {
  let smallest = start;
  for (let before: FailingRun | undefined; before !== smallest;) {
    before = smallest;
    for (const change of left) {
      const plan = applyChange(scenario, smallest, change);
      if (plan === undefined) continue;
      const failing = yield changePlan(smallest, { ...plan, ...addInterventions(plan, added) });
      if (failing === undefined) continue;
      smallest = failing;
      left.delete(change);
      // The smaller run may lose different messages, so `added` is now out of date.
      if (added.length > 0) return smallest;
    }
  }
  return smallest;
}
