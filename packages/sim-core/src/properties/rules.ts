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
  'node/warning',
] as const;

// oxlint-disable-next-line typescript/no-redundant-type-constituents -- empty until another package adds to it
export type Rule = (typeof RULES)[number] | AddedRule;

/** A rule name, optionally narrowed to one group, host or check, as in `operations/succeed:read`. */
export type DisabledRule = Rule | `${Rule}:${string}`;

/** Whether a rule is enabled for `subject`. Without a subject, returns true unless the whole rule is disabled. */
export function isRuleOn(disabled: readonly DisabledRule[] | undefined, rule: Rule, subject?: string): boolean {
  return disabled?.some((entry) => entry === rule || entry === `${rule}:${subject}`) !== true;
}

/** Prefix for coverage counters such as `role/leader`: a fault targeted this role, and some node had it. */
export const PLAYED_ROLE = 'role/';
/** Prefix for coverage counters such as `unplayed-role/leader`: a fault targeted this role, but no node had it. */
export const UNPLAYED_ROLE = 'unplayed-role/';
/** Prefix for coverage counters such as `exposed/orders`: a program passed this name to `expose()`. */
export const EXPOSED = 'exposed/';
/** Prefix for coverage counters such as `unexposed/orders`: a check read a name never passed to `expose()`. */
export const UNEXPOSED = 'unexposed/';
/** Prefix for coverage counters that name a field that a check read but no node ever had. See `Plan.watchesFields`. */
export const MISSING_FIELD = 'missing-field/';
/** Prefix for coverage counters that name a field that some node's state had. See `Plan.watchesFields`. */
export const KNOWN_FIELD = 'known-field/';
/** The coverage counter of a run in which watching the fields changed a check's result. Its verdict is unreliable. */
export const DISTURBED_CHECK = 'disturbed-check';
/** Prefix for coverage counters such as `refused/WebSocket`: a process used an API that barksim doesn't allow. */
export const REFUSED = 'refused/';
/**
 * Prefix for coverage counters such as `unreached-timer/src/jobs.ts:7`: the timer set on this line fires too late for
 * any outage to hit it.
 */
export const UNREACHED_TIMER = 'unreached-timer/';

/** Prefix for coverage counters that describe an uncaught error that the scenario allows. */
export const ALLOWED_ERROR = 'allowed-error/';
/** Prefix for coverage counters such as `recovered/12s/<check name>`: the check passed, but after its deadline. */
export const RECOVERED = 'recovered/';

/**
 * How the user can change a scenario, which decides the advice that reports give: in its `file`, with command-line
 * `options` such as `--disable`, or hardly at all, if it's a `preset` whose rules barksim decides.
 */
export type ConfiguredBy = 'file' | 'options' | 'preset';

/** Returns the sentence that says how to disable a rule, or no sentence if the user can't. */
export function suggestDisabling(name: string, configuredBy: ConfiguredBy = 'file'): string[] {
  if (configuredBy === 'preset') return [];
  const quoted = JSON.stringify(name);
  const setting = configuredBy === 'file' ? `rules: { disable: [${quoted}] }` : `--disable ${quoted}`;
  return [`If this is intended, add ${setting}`];
}
