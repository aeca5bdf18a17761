/**
 * Everything that a scenario declares, such as a node, fault, role or check, creates an obligation to test it. Even
 * without a violation, a campaign only passes if every obligation is met or waived in `rules.disable`.
 */
import type { Rule } from './rules.ts';

export interface Obligation {
  readonly rule: Rule;
  /** The node, fault, role or check that must be tested. Disabling `RULE:SUBJECT` exempts just this one. */
  readonly subject?: string | undefined;
  /** Explains what wasn't tested and how to fix that. Undefined if it was tested. */
  readonly missing: string | undefined;
  /** A short label for the untested item, such as `the role leader`. Only set if more seeds could cover it. */
  readonly pending?: string | undefined;
  /** Whether the rest of the system can still be tested. If so, the campaign continues past the fault-free run. */
  readonly isIsolated?: boolean;
  /** The nodes whose output may explain why this went untested. */
  readonly nodes?: readonly string[];
}

/** A part of the scenario, such as a check or a fault, that should have been tested but wasn't. */
export interface Gap {
  readonly rule: Rule;
  /** The name of the untested node, fault, role or check. */
  readonly subject?: string;
  /** Explains what was not tested and how to fix that. */
  readonly text: string;
  /** A short label for the untested item, such as `the role leader`. Only set if more seeds could cover it. */
  readonly pending?: string;
  /** Whether the campaign can go on to test the rest of the scenario despite this gap. */
  readonly isIsolated?: boolean;
  /** The last lines of output from each node involved. */
  readonly output?: Readonly<Record<string, readonly string[]>>;
}
