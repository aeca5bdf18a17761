/** The built-in rules, which stop a scenario from passing without testing anything (see docs/reference/rules.md). */
import type { AddedRule } from '../values/extension-types.ts';

/** The rules that apply to every scenario. Extensions can add more. */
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

/** A rule name, optionally narrowed to one group, host or check, as in `operations/succeed:read`. */
export type DisabledRule = Rule | `${Rule}:${string}`;

/** Whether a rule is enabled for `subject`. Without a subject, returns true unless the whole rule is disabled. */
export function isRuleOn(disabled: readonly DisabledRule[] | undefined, rule: Rule, subject?: string): boolean {
  return disabled?.some((entry) => entry === rule || entry === `${rule}:${subject}`) !== true;
}

/** Coverage prefix for a role that a fault resolved to a node, as in `role/leader`. */
export const PLAYED_ROLE = 'role/';
/** Coverage prefix for a role that no node had when a fault targeted it. */
export const UNPLAYED_ROLE = 'unplayed-role/';
/** Coverage prefix for calls to `expose`, as in `exposed/orders`. */
export const EXPOSED = 'exposed/';
/** Coverage prefix for a value that a check tried to read but the run never exposed, as in `unexposed/orders`. */
export const UNEXPOSED = 'unexposed/';
/** Coverage prefix for a field that a condition read but no state ever had. See `Plan.watchesFields`. */
export const MISSING_FIELD = 'missing-field/';
/** Coverage prefix for calls that a process wasn't allowed to make, as in `refused/WebSocket`. */
export const REFUSED = 'refused/';
/** Coverage prefix for a timer that fires too late for any outage to hit, as in `unreached-timer/src/jobs.ts:7`. */
export const UNREACHED_TIMER = 'unreached-timer/';

/** Coverage prefix for an uncaught error that the scenario allows. The rest of the name describes the error. */
export const ALLOWED_ERROR = 'allowed-error/';
/** Coverage prefix for a check that passed only after its deadline, as in `recovered/12s/<name of the check>`. */
export const RECOVERED = 'recovered/';
