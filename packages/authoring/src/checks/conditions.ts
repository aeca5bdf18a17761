/** The checks that run a condition of the user: after every event, at the end of a run, or at a given time. */
import { ContractError, runCheck, type CheckResult, type Micros } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { toMicros, type Duration } from '../duration.ts';
import { defineCheck, type Check, type Checker, type Locate } from './check.ts';
import { checkerOf } from './property-checks.ts';
import type { Moment, Property, RunFacts } from './property.ts';

/**
 * A function that gets the nodes by group. The property holds only if it returns true. It is violated if the function
 * returns false or a string that says what is wrong, or if it throws, as `assert` and `expect` do. Any other result is
 * a usage error, also `undefined`.
 */
export type Condition<Views = any> = (nodes: Views, moment: Moment) => CheckResult;

/**
 * The name of a property. The long form adds what the report says was `expected`, when the check `applies`, and the
 * `harm` that a violation is.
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
 * goes on until it holds, for `recoversWithin` at most.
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
 * Returns a check whose condition must hold at a virtual time. The time may be a function of the run, such as
 * `({ faultsEndMicros }) => faultsEndMicros + 2 * SECOND`.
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
    const isChecked = typeof time === 'function' ? time : toMicros(time, 'time of at()');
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
    throw new ContractError(`invalid arguments of ${maker}: expected a name and a function, such as ${example}`);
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
