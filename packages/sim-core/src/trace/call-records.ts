/** The records that an `ActivityListener` receives about calls, connections, output and exits. */

/** A location in the user's source code. */
export interface SourcePlace {
  /** The path relative to barksim's working directory, with forward slashes. */
  readonly file: string;
  readonly line: number;
}

/** The locations in user code related to a call. The engine doesn't read a call's other, protocol-specific data. */
export interface CallPlaces {
  /** Where the call was made. Absent unless it is known for certain. */
  readonly place?: SourcePlace;
  /** The callers of `place` in user code, innermost first. Useful when all calls go through one helper. */
  readonly callers?: readonly SourcePlace[];
  /** The line that the request handler reached on the target node, followed by its callers. */
  readonly handlerPlaces?: readonly SourcePlace[];
}

/** A group of similar resources that a node holds open, such as timers, connections or files. */
export interface Holding {
  /** A description, such as `a connection to db (src/pool.ts:4), idle for 70s`. */
  readonly text: string;
  readonly kind: 'timer' | 'file' | 'connection' | 'lost connection' | 'task';
  /** The source location mentioned in `text`. */
  readonly place?: SourcePlace | undefined;
  /** The connection ids, if this node opened the connections. */
  readonly connections?: readonly number[];
}

/** The data in an `output` trace line. */
export interface OutputRecord {
  readonly text: string;
  readonly place?: SourcePlace;
}

/** The data in an `own-exit` trace line, which means that a process exited without being stopped by a fault. */
export interface OwnExit {
  readonly code: number;
  /** Why the process exited, if known, such as `it calls process.exit`. */
  readonly reason?: string;
  /** Where `process.exit` was called or, for an unhandled rejection, the call or timer that led to it. */
  readonly place?: SourcePlace | undefined;
  /** The id of the request that led to an unhandled rejection. */
  readonly request?: string;
  /** Whether an uncaught error ended the process. */
  readonly isUncaught: boolean;
}

/** Collects the nodes' calls and output. All nodes in a run share one instance. */
export interface ActivityTrace {
  nameOf(node: number): string;
  /** Whether to capture a stack trace for the promise or callback that a process is creating. */
  wantsOrigin(): boolean;
  /**
   * Records a call's progress. `arrival` means its first bytes reached the target. A later `end` replaces earlier ones.
   */
  addCall<Data extends { readonly id: string }>(
    node: number,
    type: 'start' | 'update' | 'arrival' | 'end',
    data: Data,
  ): void;
  addConnection<Step extends { readonly id: number }>(node: number, step: Step): void;
  addOutput(node: number, output: OutputRecord): void;
  addExit(node: number, exit: OwnExit): void;
}
