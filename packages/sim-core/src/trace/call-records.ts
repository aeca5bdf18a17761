/** The lines of an `ActivityListener` about calls, connections, output and exits. */

/** A line of the user's code. */
export interface SourcePlace {
  /** Relative to the working directory of barksim, with slashes. */
  readonly file: string;
  readonly line: number;
}

/** The user's lines of a call. The other data of a call depends on its protocol, and the engine does not read it. */
export interface CallPlaces {
  /** Missing if it is not known for certain. */
  readonly place?: SourcePlace;
  /** The user's lines that have called `place`, innermost first. Helpful if `place` is in a function that makes all calls. */
  readonly callers?: readonly SourcePlace[];
  /** The user's line that the handler of the request has reached at its target, and then the callers of that line. */
  readonly handlerPlaces?: readonly SourcePlace[];
}

/** Timers, connections or files of one kind that a node holds. */
export interface Holding {
  /** Such as `a connection to db (src/pool.ts:4), idle for 70s`. */
  readonly text: string;
  readonly kind: 'timer' | 'file' | 'connection' | 'lost connection' | 'task';
  /** The line that `text` names. */
  readonly place?: SourcePlace | undefined;
  /** The ids of the connections, if the node has opened them. */
  readonly connections?: readonly number[];
}

/** The data of a line of the kind `output`. */
export interface OutputRecord {
  readonly text: string;
  readonly place?: SourcePlace;
}

/** The data of a line of the kind `own-exit`: a process ends, although no fault has killed it or asked it to stop. */
export interface OwnExit {
  readonly code: number;
  /** Such as `it calls process.exit`. Missing if it is not known. */
  readonly reason?: string;
  /** The line that has called `process.exit`. For an unhandled rejection: that of its call, or else of its timer. */
  readonly place?: SourcePlace | undefined;
  /** The id of the request that an unhandled rejection goes back to. */
  readonly request?: string;
  /** Whether an error that nothing catches ends the process. */
  readonly isUncaught: boolean;
}

/** Where nodes record their calls and their output. All nodes of a run have the same one. */
export interface ActivityTrace {
  nameOf(node: number): string;
  /** Whether to take a stack trace for the promise or the callback that a process is creating. */
  wantsOrigin(): boolean;
  /** `arrival`: the target has got the first bytes of the call. A later `end` of the same call replaces an earlier one. */
  addCall<Data extends { readonly id: string }>(
    node: number,
    type: 'start' | 'update' | 'arrival' | 'end',
    data: Data,
  ): void;
  addConnection<Step extends { readonly id: number }>(node: number, step: Step): void;
  addOutput(node: number, output: OutputRecord): void;
  addExit(node: number, exit: OwnExit): void;
}
