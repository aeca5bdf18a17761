/**
 * Everything that a scenario declares, such as a node, fault, role or check, creates an obligation to test it. Even
 * without a violation, a campaign only passes if every obligation is met or waived in `rules.disable`.
 */
import type { Rule } from './rules.ts';

export interface Obligation {
  readonly rule: Rule;
  /** The name of the node, fault, role or check. Disabling `RULE:SUBJECT` waives just this obligation. */
  readonly subject?: string | undefined;
  /** Explains what is missing and how to fix it. Undefined if the obligation is met. */
  readonly missing: string | undefined;
  /** A short label for what is missing, such as `the role leader`. Only set if more seeds could meet the obligation. */
  readonly pending?: string | undefined;
  /** Whether the rest of the system can still be tested. If so, the campaign continues past the fault-free run. */
  readonly isIsolated?: boolean;
  /** The nodes whose output may explain why the obligation wasn't met. */
  readonly nodes?: readonly string[];
}

/** Something that the scenario declares, but that was neither tested nor waived. */
export interface Gap {
  readonly rule: Rule;
  /** See `Obligation.subject`. */
  readonly subject?: string;
  /** Explains what was not tested and how to fix that. */
  readonly text: string;
  /** See `Obligation.pending`. */
  readonly pending?: string;
  /** See `Obligation.isIsolated`. */
  readonly isIsolated?: boolean;
  /** The last lines of output from each node involved. */
  readonly output?: Readonly<Record<string, readonly string[]>>;
}
