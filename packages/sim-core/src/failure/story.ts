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
  /**
   * The event in which something is known to have gone wrong, such as a throw or a broken rule. The report highlights
   * it, and the viewer, debugger and editor open at it. Without one, they open at the violation.
   */
  readonly focus?: Focus;
  /** If there is no `focus`, the debugger command that traces the violation back to its causes, such as `why 41`. */
  readonly traceBack?: string;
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
  /** Set if the report highlights this line, because it shows the story's `focus`. */
  readonly isMarked?: true;
  /** Set if the line is never shortened, because it sums something up or says what data was lost. */
  readonly isWhole?: true;
  /** The parts of `text`, which a report needs to shorten it. */
  readonly parts?: StoryLineParts;
}

export interface StoryLineParts {
  /** The node that the line is about. Missing for faults and for lines about the whole run. */
  readonly node?: string;
  /** Starts with the node's name, if `node` is set. */
  readonly text: string;
  /** Extra details, such as `after 2s`, that are shown in brackets after the text. */
  readonly remarks?: readonly string[];
  /** See `Sentence.importance`. An event's most important line is shortened the least. */
  readonly importance?: number;
  /** Replacements that shorten the text and the remarks. The first one loses the least. An empty remark is dropped. */
  readonly abbreviations?: readonly { readonly long: string; readonly short: string }[];
}

export interface NodeSummary {
  readonly name: string;
  readonly text: string;
}
