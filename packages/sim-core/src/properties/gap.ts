/** Gaps: reasons why runs without a violation are not a pass. Each belongs to a built-in rule. */
import type { Rule } from './rules.ts';

/** Something that was not tested. */
export interface Gap {
  readonly rule: Rule;
  /** The group, host or check that it is about. The rule can be turned off for it alone. */
  readonly subject?: string;
  /** Says what was not tested, and what to do. */
  readonly text: string;
  /** The last lines that the nodes involved have printed, by node. */
  readonly output?: Readonly<Record<string, readonly string[]>>;
}

export interface NodeGap extends Gap {
  /** The nodes whose output may explain it. */
  readonly nodes?: readonly string[];
}
