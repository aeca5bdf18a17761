/**
 * Harm is a violation that a system's users would notice. Any other violation breaks a rule, which may or may not lead
 * to harm (see "Rules and harm" in docs/reference/scenario.md).
 */
import type { NodeId } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';

/** The kinds of user-visible failure, with the wording that reports use for each. */
export const HARMS = {
  loss: { description: 'data is lost', verdict: 'This loses data' },
  disagreement: { description: 'nodes disagree on data', verdict: 'This lets nodes disagree on data' },
  'two-leaders': { description: 'two nodes lead at once', verdict: 'This lets two nodes lead at once' },
  'impossible-result': {
    description: 'a client sees an impossible result',
    verdict: 'This lets a client see an impossible result',
  },
} as const;

/** A kind of user-visible harm, such as data loss. */
export type Harm = keyof typeof HARMS;

/** Maps property names to the user-visible harm that violating them causes, such as data loss. */
export type Harms = Readonly<Record<string, Harm>>;

/** An internal invariant violation that was recorded but didn't stop the run, because `onlyHarm` was set. */
export interface BrokenRule {
  readonly rule: string;
  /** The first node involved in the violation, falling back to the event's node, or -1 if there is neither. */
  readonly node: NodeId;
  readonly eventIndex: number;
  readonly atMicros: Micros;
}

/**
 * The prefix of the coverage name `ignored/<name>`, which records the first invariant violation that a run ignored
 * because of `onlyHarm`.
 */
export const IGNORED = 'ignored/';
