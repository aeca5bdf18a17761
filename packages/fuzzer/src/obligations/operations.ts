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

const rule = 'operations/succeed';

/** Adds up the outcomes of all kinds of operations. */
export function outcomesOfOperations({ operations }: NodeActivity): Counts {
  return Object.values(operations).reduce<Counts>(addCounts, {});
}

function totalOf(tested: Tested): NodeActivity {
  return totalActivity(activityOfGroups(tested).map(([, activity]) => activity));
}

/** If there are operations, one succeeds. */
export function anyOperationSucceeds(tested: Tested): Obligation {
  const all = outcomesOfOperations(totalOf(tested));
  const isMet = Object.keys(all).length === 0 || all['ok'] !== undefined;
  return { rule, missing: isMet ? undefined : `No operation of the history succeeds (${describeOutcomes(all)}).` };
}

/** In a campaign, clients start operations, and each kind gets a result. */
export function operationObligations(tested: Tested, hasClients: boolean): Obligation[] {
  const kinds = Object.entries(totalOf(tested).operations);
  if (kinds.length === 0) return hasClients ? [{ rule, missing: 'The clients have not started any operation.' }] : [];
  const any = anyOperationSucceeds(tested);
  if (any.missing !== undefined) return [any];
  return kinds.map(([kind, outcomes]) => {
    const missing = `No operation '${kind}' gets a result (${describeOutcomes(outcomes)}).`;
    return {
      rule,
      subject: kind,
      missing: 'ok' in outcomes || 'failed' in outcomes ? undefined : missing,
      pending: `a result of ${kind}`,
    };
  });
}
