/** Requires that client operations actually complete. */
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

/** Sums the outcome counts across all operation kinds. */
export function outcomesOfOperations({ operations }: NodeActivity): Counts {
  return Object.values(operations).reduce<Counts>(addCounts, {});
}

function totalOf(tested: Tested): NodeActivity {
  return totalActivity(activityOfGroups(tested).map(([, activity]) => activity));
}

/** Requires at least one operation to succeed, if there are any. */
export function anyOperationSucceeds(tested: Tested): Obligation {
  const all = outcomesOfOperations(totalOf(tested));
  const isMet = Object.keys(all).length === 0 || all['ok'] !== undefined;
  return { rule, missing: isMet ? undefined : `No client operation succeeded (${describeOutcomes(all)}).` };
}

/**
 * Requires a campaign's clients to start operations, and each kind of operation to return a result at least once. If
 * the history is meant to be checked (`hasClients`), a refusal isn't a result, because history checks ignore it. A
 * kind in `tested.afterRestarts` must also return a result there, or no check has seen what survived the restart.
 */
export function operationObligations(tested: Tested, hasClients: boolean): Obligation[] {
  const kinds = Object.entries(totalOf(tested).operations);
  if (kinds.length === 0) return hasClients ? [{ rule, missing: 'The clients did not start any operations.' }] : [];
  const any = anyOperationSucceeds(tested);
  if (any.missing !== undefined) return [any];
  const hasResult = (outcomes: Counts): boolean => 'ok' in outcomes || ('failed' in outcomes && !hasClients);
  return kinds.map(([kind, all]) => {
    const afterRestarts = Object.entries(tested.afterRestarts ?? {}).flatMap(([group, { operations }]) => {
      const outcomes = operations[kind];
      return outcomes === undefined ? [] : [{ when: ` after ${group} restarted`, outcomes }];
    });
    const unmet = [{ when: '', outcomes: all }, ...afterRestarts].find(({ outcomes }) => !hasResult(outcomes));
    return {
      rule,
      subject: kind,
      missing: unmet && `No '${kind}' operation returned a result${unmet.when} (${describeOutcomes(unmet.outcomes)}).`,
      pending: `a result for ${kind}${unmet?.when ?? ''}`,
    };
  });
}

/** Requires that clients read acknowledged data, also across restarts. Otherwise, a store could lose it unnoticed. */
export function readBackObligations(tested: Tested): Obligation[] {
  const { readBacks = {}, afterRestarts = {} } = tested;
  const any = readBackObligation(readBacks, 'read-back', 'data that a client had written');
  if (any.missing !== undefined) return [any];
  const activities = new Map(activityOfGroups(tested));
  return Object.entries(afterRestarts).map(([group, { data }]) => {
    const obligation = readBackObligation(data, `read-back/${group}`, `data from before a restart of ${group}`);
    const isClient = Object.keys(activities.get(group)?.operations ?? {}).length > 0;
    if (!isClient || obligation.missing === undefined) return obligation;
    return { ...obligation, missing: `${obligation.missing} If ${group} stores no data, turn this rule off for it.` };
  });
}

function readBackObligation({ read = 0, unread = 0 }: Counts, subject: string, data: string): Obligation {
  const missing =
    `The history check saw no operation return ${data}, so it couldn't notice a loss. ` +
    "Read the data back without overwriting it first. noLostWrites() only sees each object's last read.";
  return { rule, subject, missing: read === 0 && unread > 0 ? missing : undefined, pending: `a read of ${data}` };
}
