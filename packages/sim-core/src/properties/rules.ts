/** The built-in rules. They keep a scenario that tests nothing from passing (docs/reference/rules.md). */

export const RULES = [
  'process/no-crash',
  'process/no-busy-loop',
  'process/answers',
  'process/stays-up',
  'process/starts',
  'process/finishes',
  'process/takes-part',
  'requests/succeed',
  'operations/succeed',
  'checks/run',
  'run/has-events',
  'run/complete',
] as const;

export type Rule = (typeof RULES)[number];

/** A rule, or a rule for one group, host or check, such as `process/answers:feed`. */
export type DisabledRule = Rule | `${Rule}:${string}`;

/** Whether the rule applies to the subject. Without a subject: whether it applies to any. */
export function isRuleOn(disabled: readonly DisabledRule[] | undefined, rule: Rule, subject?: string): boolean {
  return disabled?.some((entry) => entry === rule || entry === `${rule}:${subject}`) !== true;
}
