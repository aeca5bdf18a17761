/** The built-in rules. They keep a scenario that tests nothing from passing (docs/reference/rules.md). */
import type { AddedRule } from '../values/extension-types.ts';

/** Those of all scenarios. An extension adds more. */
export const RULES = [
  'operations/succeed',
  'checks/exist',
  'checks/run',
  'checks/fields-exist',
  'checks/read-exposed',
  'faults/take-effect',
  'run/has-events',
  'run/complete',
  'run/exchanges-end',
] as const;

// oxlint-disable-next-line typescript/no-redundant-type-constituents -- empty until another package adds to it
export type Rule = (typeof RULES)[number] | AddedRule;

/** A rule, or a rule for one group, host or check, such as `operations/succeed:read`. */
export type DisabledRule = Rule | `${Rule}:${string}`;

/** Whether the rule applies to the subject. Without a subject: whether it applies to any. */
export function isRuleOn(disabled: readonly DisabledRule[] | undefined, rule: Rule, subject?: string): boolean {
  return disabled?.some((entry) => entry === rule || entry === `${rule}:${subject}`) !== true;
}

/** Starts the coverage name that counts how often a fault has found a node with a role, such as `role/leader`. */
export const PLAYED_ROLE = 'role/';
/** The same for a role that no node had. */
export const UNPLAYED_ROLE = 'unplayed-role/';
/** Starts the coverage name that counts the calls of `expose` for a value, such as `exposed/orders`. */
export const EXPOSED = 'exposed/';
/** Starts the coverage name of a value that a check has read in vain throughout a run, such as `unexposed/orders`. */
export const UNEXPOSED = 'unexposed/';
/** Starts the coverage name of a field that a condition has read, and that no state has had. See `Plan.watchesFields`. */
export const MISSING_FIELD = 'missing-field/';
/** Starts the coverage name that counts the calls which a process was refused, such as `refused/WebSocket`. */
export const REFUSED = 'refused/';
/** Starts the coverage name of a timer that fires too late for any outage, such as `unreached-timer/src/jobs.ts:7`. */
export const UNREACHED_TIMER = 'unreached-timer/';

/** Starts the coverage name of an uncaught error that the scenario allows. Its description follows. */
export const ALLOWED_ERROR = 'allowed-error/';
/** Starts the coverage name that counts a check which held only in overtime, such as `recovered/12s/all are done`. */
export const RECOVERED = 'recovered/';
