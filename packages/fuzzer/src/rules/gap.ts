/** Gaps: reasons why runs without a violation are not a pass. Each belongs to a built-in rule. */
import { refusedPortOf, addCounts, isRuleOn, type Counts, type NodeActivity, type Rule, type Scenario, type Tested } from '@barksim/sim-core';

/** Something that was not tested. */
export interface Gap {
  readonly rule: Rule;
  /** The group, host or check that it is about. The rule can be turned off for it alone. */
  readonly subject?: string;
  /** Says what was not tested, and what to do. */
  readonly text: string;
  /** The last lines that the nodes involved have printed, by node. */
  readonly output?: Readonly<Record<string, readonly string[]>>;
}

/** Leaves out the gaps whose rules the scenario turns off. */
export function withoutDisabled<Found extends Gap>({ disabledRules }: Scenario, gaps: readonly Found[]): Found[] {
  return gaps.filter(({ rule, subject }) => isRuleOn(disabledRules, rule, subject));
}

const NO_ACTIVITY: NodeActivity = { boots: 0, operations: {}, requests: {} };

/** Adds up the activity of nodes. */
export function totalActivity(nodes: readonly NodeActivity[]): NodeActivity {
  return nodes.reduce(addCounts, NO_ACTIVITY);
}

/** Returns the total activity of each group. */
export function activityOfGroups({ nodes }: Tested): [group: string, activity: NodeActivity][] {
  return Object.entries(nodes).map(([group, members]) => [group, totalActivity(Object.values(members))]);
}

/** Whether this is a process that has done nothing that another node or a check could see. */
export function isIdleProcess({ actions, requests }: NodeActivity): boolean {
  return actions === 0 && Object.keys(requests).length === 0;
}

/** Returns text such as `2xx: 1,200, no response: 3`, with the most frequent outcome first. */
export function describeOutcomes(outcomes: Counts): string {
  return Object.entries(outcomes)
    .sort(([leftName, left], [rightName, right]) => right - left || (leftName < rightName ? -1 : 1))
    .map(([outcome, count]) => `${describeOutcome(outcome)}: ${count.toLocaleString('en-US')}`)
    .join(', ');
}

function describeOutcome(outcome: string): string {
  const port = refusedPortOf(outcome);
  return port === undefined ? outcome : `refused at port ${port}`;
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
