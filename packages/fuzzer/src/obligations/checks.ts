/** The obligations of checks. */
import {
  activityOfGroups,
  EXPOSED,
  TRIGGER_CHECK,
  UNEXPOSED,
  type Counts,
  type Obligation,
  type Scenario,
  type Tested,
} from '@barksim/sim-core';

/** No run is cut short before a check. */
export function completeRuns({ skipped }: Tested): Obligation[] {
  const names = Object.keys(skipped).map((name) => `'${name}'`);
  const missing = `The run was cut short, and skipped these checks: ${names.join(', ')}. Let it run to its end.`;
  return [{ rule: 'run/complete', missing: names.length === 0 ? undefined : missing }];
}

/** The scenario has a check, in its list or in a handler. */
export function someCheck({ hasChecks = true }: Scenario, { checks }: Tested): Obligation {
  const isMet = hasChecks || Object.keys(checks).some((name) => !name.startsWith(TRIGGER_CHECK));
  const missing = `The scenario has no check, so only an exception in a handler could fail it. Add one to \`checks\`, such as always('no debt', (nodes) => …).`;
  return { rule: 'checks/exist', missing: isMet ? undefined : missing };
}

/** Each check runs. */
export function checkObligations(tested: Tested): Obligation[] {
  const hasOperations = activityOfGroups(tested).some(([, { operations }]) => Object.keys(operations).length > 0);
  const hint = hasOperations ? '' : ' If it reads the history: no node has recorded an operation.';
  return Object.entries(tested.checks).map(([name, count]) => {
    const missing = name.startsWith(TRIGGER_CHECK)
      ? `The ${name} never fired. Check its moment and its nodes, or give it \`isOptional: true\`.`
      : `The check '${name}' never ran. No seed has reached it, or there was nothing to check.${hint}`;
    const isMet = count > 0 || Object.hasOwn(tested.skipped, name);
    return { rule: 'checks/run', subject: name, missing: isMet ? undefined : missing, pending: `the check '${name}'` };
  });
}

/** Each value that a check reads is exposed. In the run without faults, a read in vain is a usage error. */
export function exposedValues(coverage: Counts): Obligation[] {
  return Object.keys(coverage)
    .flatMap((name) => (name.startsWith(UNEXPOSED) ? name.slice(UNEXPOSED.length) : []))
    .map((name) => ({
      rule: 'checks/read-exposed',
      subject: name,
      missing:
        EXPOSED + name in coverage ? undefined : `A check reads exposed.${name}, but the processes never expose it.`,
    }));
}
