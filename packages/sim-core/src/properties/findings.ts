/**
 * The findings of built-in rules. Unlike a violated check of the scenario, a finding does not stop the run, so that it
 * hides no later one.
 */
import type { NodeId } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';
import type { TraceFact } from '../trace/facts.ts';
import type { WorldView } from './observer.ts';
import type { Rule } from './rules.ts';

/** A defect that a built-in rule has seen. */
export interface RuleFinding {
  readonly rule: Rule;
  /** Completes the title. It has no ids, times or line numbers. */
  readonly subject: string;
  readonly expected: string;
  readonly seen: string;
  /** The things that `seen` names, such as a request. Stories read these, and not the words. */
  readonly about?: readonly TraceFact[] | undefined;
  /** Whether a correct program may cause it too. It then fails a run only with `failOnWarnings`. */
  readonly isWarning?: boolean;
  /** Set if the rest of the run would show only its consequences, or if each occurrence takes long to find. */
  readonly endsRun?: 'at once' | 'if repeated';
  /** The error that the program has thrown. Test runners show its stack. */
  readonly error?: unknown;
}

/** The order of violations in reports, the most telling first. A hang often only follows from a missing timeout. */
export const SEVERITIES = ['wrong-data', 'crash', 'malfunction', 'missing-timeout', 'hang'] as const;

export type Severity = (typeof SEVERITIES)[number];

/** By rule. Any other property counts as wrong data, as the checks of a scenario do. */
export type Severities = Readonly<Partial<Record<string, Severity>>>;

/** Returns the position in `SEVERITIES`. */
export function rankOf(severity: Severity = 'wrong-data'): number {
  return SEVERITIES.indexOf(severity);
}

/** Returns undefined for a property that counts as wrong data by default. */
export function severityOf(property: string, severities: Severities = {}): Severity | undefined {
  return Object.hasOwn(severities, property) ? severities[property] : undefined;
}

/** Becomes a finding if it lasts. The run goes on until it is gone, or due. */
export interface Suspicion extends RuleFinding {
  readonly node: NodeId;
  /** In virtual time. */
  readonly dueMicros: Micros;
  /** A finding of an earlier rule that would explain this one. If it fails the run, it is reported alone. */
  readonly cause?: Pick<RuleFinding, 'rule' | 'subject'> | undefined;
}

/** The built-in rules that judge the end of a run. */
export interface EndRules {
  readonly names: readonly Rule[];
  /** The time of their first check. */
  readonly atMicros: Micros;
  /** Until then, a suspicion gets its time however much work that takes. */
  readonly assuredUntilMicros?: Micros | undefined;
  suspect(view: WorldView): readonly Suspicion[];
}

/** A finding that fails no run: a warning, or one that the scenario accepts. */
export interface Remark {
  readonly kind: 'warning' | 'accepted';
  readonly title: string;
  readonly seen: string;
}

/** Says which findings fail a run. */
export interface FindingPolicy {
  /** The reason for each finding that fails no run, by title. */
  readonly accept?: Readonly<Record<string, string>> | undefined;
  readonly failOnWarnings?: boolean | undefined;
}

/** Returns the name of the rule, a colon, and the subject. */
export function titleOfFinding({ rule, subject }: Pick<RuleFinding, 'rule' | 'subject'>): string {
  return `${rule}: ${subject}`;
}

/** Returns the name under which reports list a violation. For a check of the scenario, this is its property. */
export function titleOf({ property, title }: { readonly property: string; readonly title?: string }): string {
  return title ?? property;
}

/** Whether an entry of `accept` covers a title. A `*` in it stands for one word, or for one segment of a path. */
export function coversTitle(entry: string, title: string): boolean {
  const pattern = entry.replaceAll(/[^\w ]/g, (char) => (char === '*' ? String.raw`[^\s/]+` : `\\${char}`));
  return new RegExp(`^${pattern}$`).test(title);
}

/** Whether two titles differ only where one has a mask. Machines with different files `.env` mask different words. */
export function mayBeSameTitle(left: string, right: string): boolean {
  const covers = (masked: string, title: string): boolean =>
    new RegExp(`^${masked.replaceAll(/\*+|[^\w ]/g, (part) => (part[0] === '*' ? '.+' : `\\${part}`))}$`).test(title);
  return covers(left, right) || covers(right, left);
}
