/** The story of a failure: a few events that explain its violation, and the nodes involved. Plain data. */
import type { Micros } from '../values/time.ts';
import type { SourcePlace } from '../trace/call-records.ts';

export interface Story {
  readonly lines: readonly StoryLine[];
  /** At the time of the violation. */
  readonly nodes: readonly NodeSummary[];
  /** For a race of two requests: the calls at which they take turns, with their lines. */
  readonly overlap?: readonly string[];
  /** Where to look first. The report names it, and the page, the terminal and the editor open there. */
  readonly focus?: Focus;
  /** For a race: the read of the other request. `focus` is the later of both reads. */
  readonly rival?: Focus;
}

/** An event of a story, and the code that ran in it. */
export interface Focus {
  readonly eventIndex: number;
  readonly node: string;
  /** The message, timer or request being handled, if known: `fetch`, `the timer tick` or `POST /pay`. */
  readonly handler?: string;
  /** The line of a call or an exception. Other events have none, because any line of the handler may be wrong. */
  readonly place?: SourcePlace;
}

export interface StoryLine {
  readonly eventIndex: number;
  readonly atMicros: Micros;
  readonly text: string;
  /** Set if the line describes the focus or its rival. */
  readonly isMarked?: true;
}

export interface NodeSummary {
  readonly name: string;
  readonly text: string;
}
