/** What a node tells the trace about its calls and its output. Plain JSON. A run without a trace records none of it. */

/** A line of the user's code. */
export interface SourcePlace {
  /** Relative to the working directory of barksim, with slashes. */
  readonly file: string;
  readonly line: number;
}

export type CallProtocol = 'http' | 'sql' | 'redis' | 'file' | 'other';

/** A request or a reply as text. Long parts are cut. */
export interface CallContent {
  /** The header lines of HTTP. */
  readonly head?: string;
  /** Without the framing of its protocol: a body of HTTP, SQL with its values, rows, or the bytes of a file. */
  readonly body: string;
}

/** The data of a trace line of the kind `call` and the type `start`. */
export interface CallStart {
  /** Unique in the run. */
  readonly id: string;
  readonly protocol: CallProtocol;
  /** The node that is called. For a file, it is the caller. */
  readonly target: string;
  /** One line, such as `POST /orders`, `SET lock:7 a NX` or `rename jobs.tmp to jobs.json`. */
  readonly title: string;
  /** As in a `call-fault`, such as `POST shop/orders/*`. */
  readonly kind: string;
  readonly request: CallContent;
  /** Missing if it is not known for certain. */
  readonly place?: SourcePlace;
}

/** The data of a line of the type `end`. It has what the caller has got, which after a fault is not what the server sent. */
export interface CallEnd {
  readonly id: string;
  /** Such as `201 Created`, `1 row`, `error 40001`, `ECONNRESET` or `given up`. */
  readonly outcome: string;
  readonly isFailed: boolean;
  readonly reply?: CallContent;
}
