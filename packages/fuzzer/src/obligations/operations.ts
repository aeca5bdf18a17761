/** The obligations of the operations of clients. */
import {
  activityOfGroups,
  addCounts,
  describeOutcomes,
  totalActivity,
  type Counts,
  type Obligation,
  type NodeActivity,
  type Tested,
} from '@barksim/sim-core';

/** Adds up the outcomes of all kinds of operations. */
export function outcomesOfOperations({ operations }: NodeActivity): Counts {
  return Object.values(operations).reduce<Counts>(addCounts, {});
}

/** This many operations of a kind without any result are no coincidence. */
const MANY_OPERATIONS = 5;

/** Returns gaps if no operation has succeeded, or if those of one kind never get a result. */
export function findFailedOperations(tested: Tested): Obligation[] {
  const rule = 'operations/succeed';
  const total = totalActivity(activityOfGroups(tested).map(([, activity]) => activity));
  const all = outcomesOfOperations(total);
  if (Object.keys(all).length > 0 && all['ok'] === undefined)
    return [{ rule, missing: `No operation of the history succeeds (${describeOutcomes(all)}).` }];
  return Object.entries(total.operations).flatMap(([kind, outcomes]): Obligation[] => {
    const { ok = 0, failed = 0, unknown = 0, open = 0 } = outcomes;
    if (ok + failed > 0 || unknown + open < MANY_OPERATIONS) return [];
    return [{ rule, subject: kind, missing: `No operation '${kind}' gets a result (${describeOutcomes(outcomes)}).` }];
  });
}
