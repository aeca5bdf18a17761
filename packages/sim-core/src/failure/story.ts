/** The story of a failure: a few events that explain its violation, and the nodes involved. Plain data. */
import type { Micros } from '../time.ts';

export interface Story {
  readonly lines: readonly StoryLine[];
  /** At the time of the violation. */
  readonly nodes: readonly NodeSummary[];
  /** For a race of two requests: the calls at which they take turns, with their lines. */
  readonly overlap?: readonly string[];
}

export interface StoryLine {
  readonly eventIndex: number;
  readonly atMicros: Micros;
  readonly text: string;
}

export interface NodeSummary {
  readonly name: string;
  readonly text: string;
}
