/** The rules about gaps that both a single run and a campaign use. */
import {
  activityOfGroups,
  addCounts,
  describeOutcomes,
  isRuleOn,
  totalActivity,
  type Counts,
  type Gap,
  type NodeActivity,
  type Scenario,
  type Tested,
} from '@barksim/sim-core';

/** Leaves out the gaps whose rules the scenario turns off. */
export function withoutDisabled<Found extends Gap>({ disabledRules }: Scenario, gaps: readonly Found[]): Found[] {
  return gaps.filter(({ rule, subject }) => isRuleOn(disabledRules, rule, subject));
}

/** Adds up the outcomes of all kinds of operations. */
export function outcomesOfOperations({ operations }: NodeActivity): Counts {
  return Object.values(operations).reduce<Counts>(addCounts, {});
}

/** This many operations of a kind without any result are no coincidence. */
const MANY_OPERATIONS = 5;

/** Returns gaps if no operation has succeeded, or if those of one kind never get a result. */
export function findFailedOperations(tested: Tested): Gap[] {
  const rule = 'operations/succeed';
  const total = totalActivity(activityOfGroups(tested).map(([, activity]) => activity));
  const all = outcomesOfOperations(total);
  if (Object.keys(all).length > 0 && all['ok'] === undefined)
    return [{ rule, text: `No operation of the history succeeds (${describeOutcomes(all)}).` }];
  return Object.entries(total.operations).flatMap(([kind, outcomes]): Gap[] => {
    const { ok = 0, failed = 0, unknown = 0, open = 0 } = outcomes;
    if (ok + failed > 0 || unknown + open < MANY_OPERATIONS) return [];
    return [{ rule, subject: kind, text: `No operation '${kind}' gets a result (${describeOutcomes(outcomes)}).` }];
  });
}

/** Returns a gap if runs were cut short before some checks. */
export function findSkippedChecks({ skipped }: Tested): Gap[] {
  const names = Object.keys(skipped).map((name) => `'${name}'`);
  if (names.length === 0) return [];
  const text = `The run was cut short, and skipped these checks: ${names.join(', ')}. Let it run to its end.`;
  return [{ rule: 'run/complete', text }];
}
