/** Requires that a scenario's checks actually ran. */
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

/** Requires runs to last long enough that none of their checks are skipped. */
export function completeRuns({ skipped }: Tested): Obligation[] {
  const names = Object.keys(skipped).map((name) => `'${name}'`);
  const missing = `The run was cut short and skipped these checks: ${names.join(', ')}. Let it run to completion.`;
  return [{ rule: 'run/complete', missing: names.length === 0 ? undefined : missing }];
}

/** Requires at least one check, either in `checks` or inside a handler. */
export function someCheck({ hasChecks = true }: Scenario, { checks }: Tested): Obligation {
  const isMet = hasChecks || Object.keys(checks).some((name) => !name.startsWith(TRIGGER_CHECK));
  const missing =
    'The scenario has no checks, so it can only fail if a handler throws. ' +
    "Add one to `checks`, such as always('no debt', (nodes) => …).";
  return { rule: 'checks/exist', missing: isMet ? undefined : missing };
}

/** Requires every check to run, and every event-triggered fault to fire unless it sets `isOptional`. */
export function checkObligations(tested: Tested): Obligation[] {
  const hasOperations = activityOfGroups(tested).some(([, { operations }]) => Object.keys(operations).length > 0);
  const hint = hasOperations ? '' : ' No node recorded an operation, so the history is empty.';
  return Object.entries(tested.checks).map(([name, count]) => {
    const missing = name.startsWith(TRIGGER_CHECK)
      ? `The ${name} never fired. Check its condition and its nodes, or set \`isOptional: true\`.`
      : `The check '${name}' never ran. Either no seed reached it, or there was nothing to check.${hint}`;
    const isMet = count > 0 || Object.hasOwn(tested.skipped, name);
    return { rule: 'checks/run', subject: name, missing: isMet ? undefined : missing, pending: `the check '${name}'` };
  });
}

/** If a check reads `exposed.x`, requires some process to call `expose('x', …)` in at least one run. */
export function exposedValues(coverage: Counts): Obligation[] {
  return Object.keys(coverage)
    .flatMap((name) => (name.startsWith(UNEXPOSED) ? name.slice(UNEXPOSED.length) : []))
    .map((name) => ({
      rule: 'checks/read-exposed',
      subject: name,
      missing:
        EXPOSED + name in coverage
          ? undefined
          : `A check reads exposed.${name}, but no process calls expose('${name}', …).`,
    }));
}
