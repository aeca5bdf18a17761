/** A failure's story, as plain data: the few events that explain the violation, and the nodes involved. */
import type { Micros } from '../values/time.ts';
import type { SourcePlace } from '../trace/call-records.ts';

export interface Story {
  readonly lines: readonly StoryLine[];
  /** A summary of each involved node at the time of the violation. */
  readonly nodes: readonly NodeSummary[];
  /** If two requests raced, the calls where they interleave, with source locations. */
  readonly overlap?: readonly string[];
  /** The rules of the disk contract that allow what happened to a program's files, and where to learn more. */
  readonly disk?: readonly string[];
  /** For a shrunk run, the assumptions that its faults break, each with the option that declares it. */
  readonly assumptions?: readonly string[];
  /** The event to look at first. The report highlights it, and the viewer, debugger and editor open at it. */
  readonly focus?: Focus;
  /** If two requests raced, the earlier of their two reads. `focus` is the later one. */
  readonly rival?: Focus;
}

/** An event that a failure report highlights, and the code that it ran. */
export interface Focus {
  readonly eventIndex: number;
  readonly node: string;
  /** The handler's input, if known: a message type, a timer (`the timer tick`) or a request (`POST /pay`). */
  readonly handler?: string;
  /** The source location of a call or exception. Absent for other events, where any line could be at fault. */
  readonly place?: SourcePlace;
}

export interface StoryLine {
  readonly eventIndex: number;
  readonly atMicros: Micros;
  readonly text: string;
  /** Set if the report highlights this line as a likely cause of the failure. */
  readonly isMarked?: true;
}

export interface NodeSummary {
  readonly name: string;
  readonly text: string;
}
