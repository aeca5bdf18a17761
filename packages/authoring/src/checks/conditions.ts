/** Checks that evaluate a user's condition after every event, at the end of a run, or at a given time. */
import { ContractError, runCheck, type CheckResult, type Micros } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { toMicros, type Duration } from '../duration.ts';
import { defineCheck, type Check, type Checker, type Locate } from './check.ts';
import { checkerOf } from './property-checks.ts';
import type { Moment, Property, RunFacts } from './property.ts';

/**
 * A function that receives the nodes by group and returns true if the property holds. To report a violation, return
 * false, return a string that says what is wrong, or throw (as `assert` and `expect` do). Any other result, including
 * `undefined`, is a usage error.
 */
export type Condition<Views = any> = (nodes: Views, moment: Moment) => CheckResult;

/**
 * A property's name. In the object form, `expected` describes the property in reports, `applies` decides when the check
 * runs, and `harm` says what kind of user-visible harm a violation causes.
 */
export type PropertyName = string | Pick<Property, 'name' | 'expected' | 'applies' | 'harm'>;

/**
 * Returns a check whose condition must hold after every event.
 *
 * @example
 * import { always, defineScenario, nodeProcess } from 'barksim';
 *
 * export default defineScenario({
 *   name: 'bank',
 *   nodes: { bank: nodeProcess('./bank.js') },
 *   checks: [always('no debt', ({ bank }) => bank.state.exposed.debt !== true)],
 * });
 */
export function always<Views = any>(name: PropertyName, condition: Condition<Views>): Check<Views> {
  return defineCheck((locate) => readCondition('always()', { name, condition, isChecked: 'always' }, locate));
}

/**
 * Returns a check whose condition must hold at the end of a run, when all faults are over. Without `duration`, the run
 * continues until the condition holds or `recoversWithin` expires.
 *
 * @example
 * import { eventually } from 'barksim';
 *
 * const checks = [eventually('all paid', ({ shop }) => shop.state.exposed.unpaid === 0)];
 */
export function eventually<Views = any>(name: PropertyName, condition: Condition<Views>): Check<Views> {
  return defineCheck((locate) => readCondition('eventually()', { name, condition, isChecked: 'eventually' }, locate));
}

/**
 * Returns a check whose condition must hold at the given virtual time. You can also pass a function that computes the
 * time, such as `({ faultsEndMicros }) => faultsEndMicros + 2 * SECOND`.
 *
 * @example
 * import { at } from 'barksim';
 *
 * const checks = [at('8s', 'the queue is empty', ({ queue }) => queue.state.jobs.length === 0)];
 */
export function at<Views = any>(
  time: Duration | ((run: RunFacts) => Micros),
  name: PropertyName,
  condition: Condition<Views>,
): Check<Views> {
  return defineCheck((locate) => {
    const isChecked = typeof time === 'function' ? time : toMicros(time, 'the time passed to at()');
    return readCondition('at()', { name, condition, isChecked }, locate);
  });
}

interface Arguments extends Pick<Property, 'isChecked'> {
  readonly name: PropertyName;
  readonly condition: Condition;
}

const LONG_NAME = s.object({ name: s.text, expected: s.text, applies: s.callable(), harm: s.anything });

function readCondition(maker: string, { name: given, condition, isChecked }: Arguments, locate: Locate): Checker {
  const described = typeof given === 'object' ? given : { name: given };
  const name = described?.name;
  if (typeof name !== 'string' || name === '' || typeof condition !== 'function') {
    const example = maker.replace(')', `${maker === 'at()' ? "'5s', " : ''}'no debt', (nodes) => …)`);
    throw new ContractError(`invalid arguments to ${maker}: expected a name and a function, such as ${example}`);
  }
  s.checkOptions(described, LONG_NAME, `the check '${name}'`);
  const check: Property['check'] = (nodes, moment) => {
    const seen = runCheck(name, () => condition(nodes, moment), locate, described.harm !== undefined);
    return seen === undefined ? undefined : { seen };
  };
  return {
    ...checkerOf({ ...described, isChecked, check }),
    condition: { ...described, maker },
    needsWholeRun: isChecked !== 'always',
  };
}
