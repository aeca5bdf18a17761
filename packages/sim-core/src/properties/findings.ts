/**
 * Findings reported by built-in rules. Unlike a failed scenario check, a finding doesn't normally stop the run, so it
 * can't hide later findings.
 */
import type { NodeId } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';
import type { TraceFact } from '../trace/facts.ts';
import type { WorldView } from './observer.ts';
import type { Rule } from './rules.ts';

/** A defect detected by a built-in rule. */
export interface RuleFinding {
  readonly rule: Rule;
  /** The part of the title after the rule name. It must not contain ids, times or line numbers. */
  readonly subject: string;
  readonly expected: string;
  readonly seen: string;
  /** Structured data for the things that `seen` mentions, such as a request, so that reports needn't parse the text. */
  readonly about?: readonly TraceFact[] | undefined;
  /** Whether a correct program could also cause this finding. Warnings only fail a run with `failOnWarnings`. */
  readonly isWarning?: boolean;
  /**
   * Makes the finding stop the run. Set this if continuing would only reveal consequences of the same problem, or if
   * each occurrence is slow to detect.
   */
  readonly endsRun?: 'immediately' | 'if-repeated';
  /** The error that the program threw. Test runners show its stack trace. */
  readonly error?: unknown;
}

/** The order of violations in reports, most informative first. A hang is often just a symptom of a missing timeout. */
export const SEVERITIES = ['wrong-data', 'crash', 'malfunction', 'missing-timeout', 'hang'] as const;

export type Severity = (typeof SEVERITIES)[number];

/** The severity of each rule. Unlisted properties, including a scenario's own checks, count as `wrong-data`. */
export type Severities = Readonly<Partial<Record<string, Severity>>>;

/** Returns a sort key for a severity. Lower numbers are reported first. */
export function rankOf(severity: Severity = 'wrong-data'): number {
  return SEVERITIES.indexOf(severity);
}

/** Returns a property's severity, or undefined if it has the default, `wrong-data`. */
export function severityOf(property: string, severities: Severities = {}): Severity | undefined {
  return Object.hasOwn(severities, property) ? severities[property] : undefined;
}

/** A possible problem, such as an unanswered request. The run is extended until it clears or `dueMicros` passes. */
export interface Suspicion extends RuleFinding {
  readonly node: NodeId;
  /** The virtual time at which the problem is reported, if it hasn't cleared by then. */
  readonly dueMicros: Micros;
  /**
   * Another rule's finding that would explain this one. If that finding fails the run, this one is omitted. If the link
   * is more than a guess, set `isTraced`, and accepting that finding omits this one too.
   */
  readonly cause?: (Pick<RuleFinding, 'rule' | 'subject'> & { readonly isTraced: boolean }) | undefined;
}

/** The built-in rules that are checked at the end of a run. */
export interface EndRules {
  readonly names: readonly Rule[];
  /** When these rules are first checked. */
  readonly atMicros: Micros;
  /** Up to this time, the run waits for a suspected problem to clear, however many events that takes. */
  readonly assuredUntilMicros?: Micros | undefined;
  suspect(view: WorldView): readonly Suspicion[];
}

/** A finding that doesn't fail the run, because it is a warning or the scenario accepts it. */
export interface Remark {
  readonly kind: 'warning' | 'accepted';
  readonly title: string;
  readonly seen: string;
}

/** Controls which findings fail a run. */
export interface FindingPolicy {
  /** Findings that shouldn't fail a run. Maps each title to your reason for accepting it. */
  readonly accept?: Readonly<Record<string, string>> | undefined;
  readonly failOnWarnings?: boolean | undefined;
}

/** Returns a finding's title, in the form `rule: subject`. */
export function titleOfFinding({ rule, subject }: Pick<RuleFinding, 'rule' | 'subject'>): string {
  return `${rule}: ${subject}`;
}

/** Returns the heading for a violation in reports. For a scenario's own check, this is the property name. */
export function titleOf({ property, title }: { readonly property: string; readonly title?: string }): string {
  return title ?? property;
}

/** Whether an `accept` entry matches a title. `*` matches one word or one path segment. */
export function coversTitle(entry: string, title: string): boolean {
  const pattern = entry.replaceAll(/[^\w ]/g, (char) => (char === '*' ? String.raw`[^\s/]+` : `\\${char}`));
  return new RegExp(`^${pattern}$`).test(title);
}

/** Returns the `accept` entry that matches a title, if any. Pass `mask` if the title's credentials are masked. */
export function findAcceptEntry(
  { accept = {} }: FindingPolicy,
  title: string,
  mask = (text: string): string => text,
): string | undefined {
  if (Object.hasOwn(accept, title)) return title;
  const withSingleStars = (text: string): string => text.replaceAll(/\*+/g, '*');
  // An entry may contain a word that is only masked on this machine.
  const isMaskedAs = (entry: string): boolean =>
    title.includes('*') && withSingleStars(mask(entry)) === withSingleStars(title);
  return Object.keys(accept).find((entry) => coversTitle(entry, title) || isMaskedAs(entry));
}

/** Whether two titles match, treating redacted text (`***`) as a wildcard. Redaction depends on the local `.env`. */
export function mayBeSameTitle(left: string, right: string): boolean {
  const covers = (masked: string, title: string): boolean =>
    new RegExp(`^${masked.replaceAll(/\*+|[^\w ]/g, (part) => (part[0] === '*' ? '.+' : `\\${part}`))}$`).test(title);
  return covers(left, right) || covers(right, left);
}
