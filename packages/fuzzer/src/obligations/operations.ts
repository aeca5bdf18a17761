/** Requires that client operations actually complete. */
import {
  activityOfGroups,
  addCounts,
  ANY_TIME,
  describeOutcomes,
  totalActivity,
  type Counts,
  type Obligation,
  type NodeActivity,
  type Tested,
} from '@barksim/sim-core';

const rule = 'operations/succeed';

/** How many restarts it takes to be sure. After just one, clients may overwrite the data before they read it. */
const ENOUGH_RESTARTS = 10;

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
 * kind that was tried after a server's restart must also return a result then, or no check has seen what survived.
 */
export function operationObligations(tested: Tested, hasClients: boolean): Obligation[] {
  const kinds = Object.entries(totalOf(tested).operations);
  if (kinds.length === 0) return hasClients ? [{ rule, missing: 'The clients did not start any operations.' }] : [];
  const any = anyOperationSucceeds(tested);
  if (any.missing !== undefined) return [any];
  const hasResult = (outcomes: Counts): boolean => 'ok' in outcomes || ('failed' in outcomes && !hasClients);
  const groups = activityOfGroups(tested);
  return kinds.map(([kind, all]) => {
    const afterRestarts = groups.flatMap(([group, { operationsAfterRestart }]) => {
      const outcomes = operationsAfterRestart?.[kind];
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
export function readBackObligations({ readBacks = {} }: Tested): Obligation[] {
  return Object.entries(readBacks).map(([group, { read = 0, unread = 0 }]) => {
    const isAboutRestart = group !== ANY_TIME;
    const isUntested = read === 0 && unread >= (isAboutRestart ? ENOUGH_RESTARTS : 1);
    const data = isAboutRestart ? `data from before a restart of ${group}` : 'data that a client had written';
    const missing = `No operation returned ${data}, so the history check couldn't notice its loss. Read the data back.`;
    return { rule, subject: 'read-back', missing: isUntested ? missing : undefined };
  });
}
