/**
 * Each thing that a scenario declares is an obligation: a node, a fault, a role, a check. Runs without a violation are a
 * pass only if every obligation is met, or waived in `rules.disable`.
 */
import type { Rule } from './rules.ts';

export interface Obligation {
  readonly rule: Rule;
  /** The name of the declared thing. `RULE:SUBJECT` waives this obligation alone. */
  readonly subject?: string | undefined;
  /** Says what is missing, and what to do. Undefined if the obligation is met. */
  readonly missing: string | undefined;
  /** Set if further seeds may meet it. Names what is missing in a few words, such as `the role leader`. */
  readonly pending?: string | undefined;
  /** Set if the rest of the system can be tested without it. A campaign then goes on after the run without faults. */
  readonly isIsolated?: boolean;
  /** The nodes whose output may explain it. */
  readonly nodes?: readonly string[];
}

/** An obligation that is neither met nor waived. */
export interface Gap {
  readonly rule: Rule;
  /** See `Obligation.subject`. */
  readonly subject?: string;
  /** Says what was not tested, and what to do. */
  readonly text: string;
  /** See `Obligation.pending`. */
  readonly pending?: string;
  /** See `Obligation.isIsolated`. */
  readonly isIsolated?: boolean;
  /** The last lines that the nodes involved have printed, by node. */
  readonly output?: Readonly<Record<string, readonly string[]>>;
}
