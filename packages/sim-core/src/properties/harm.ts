/**
 * Harm is what users of a system suffer. A violation without harm breaks a rule, which only may lead to harm
 * (docs/reference/scenario.md, Rules and harm).
 */
import type { NodeId } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';

/** For each kind of harm, a description and a verdict on the system. */
export const HARMS = {
  loss: { description: 'data is lost', verdict: 'This loses data' },
  disagreement: { description: 'nodes disagree on data', verdict: 'This lets nodes disagree on data' },
  'two-leaders': { description: 'two nodes lead at once', verdict: 'This lets two nodes lead at once' },
  'impossible-result': {
    description: 'a client sees an impossible result',
    verdict: 'This gives a client an impossible result',
  },
} as const;

/** The kind of harm that the violation of a property is. */
export type Harm = keyof typeof HARMS;

/** The properties whose violation is harm, by name. */
export type Harms = Readonly<Record<string, Harm>>;

/** An event that has broken a rule, in a run that checks only harm. */
export interface BrokenRule {
  readonly rule: string;
  /** The first node that the rule blames, or else that of the event. -1 if there is none. */
  readonly node: NodeId;
  readonly eventIndex: number;
  readonly atMicros: Micros;
}

/** Starts the coverage of the first rule that an observer has reported in a run that checks only harm. */
export const IGNORED = 'ignored/';
