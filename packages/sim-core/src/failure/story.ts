/** The story of a failure: a few events that explain its violation, and the nodes involved. Plain data. */
import type { Micros } from '../time.ts';

export interface Story {
  readonly lines: readonly StoryLine[];
  /** At the time of the violation. */
  readonly nodes: readonly NodeSummary[];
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
