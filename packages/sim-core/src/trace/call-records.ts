/** The lines of `Timeline.traceActivity` about calls, output and exits. Plain JSON, except `readBodies`. */

/** A line of the user's code. */
export interface SourcePlace {
  /** Relative to the working directory of barksim, with slashes. */
  readonly file: string;
  readonly line: number;
}

/** A request or a reply as text. Long parts are cut. */
export interface CallContent {
  /** Header lines, or the text of a script. */
  readonly head?: string;
  /** Without the framing of its protocol: a body of HTTP, SQL with its values, rows, or the bytes of a file. */
  readonly body: string;
  /** The size of the whole body. Only set if `body` is cut. */
  readonly wholeBytes?: number;
}

/** The data of a trace line of the kind `call` and the type `start`. */
export interface CallStart {
  /** Unique in the run. */
  readonly id: string;
  /** A name for people, such as `http` or `file`. Code reads the other fields. */
  readonly protocol: string;
  /** `status`: the reply has a status, as in HTTP. `unknown`: the call may be a one-way message. Default: `each`. */
  readonly replies?: 'status' | 'each' | 'unknown';
  /** Whether the target is a database of SQL. */
  readonly isSql?: boolean;
  /** Whether the call stays within its node. */
  readonly isLocal?: boolean;
  /** The node that is called. For a file, it is the caller. For SQLite, it is the name of the database. */
  readonly target: string;
  /** One line, such as `POST /orders`, `SET lock:7 a NX` or `rename jobs.tmp to jobs.json`. */
  readonly title: string;
  /** As in a `call-fault`, such as `POST shop/orders/*`. */
  readonly kind: string;
  readonly request: CallContent;
  /** Set for a message of the target that replies to no call. */
  readonly isPushed?: boolean;
  /** The id of the requests that the caller has sent together. The facts of the target have the same one. */
  readonly batch?: string;
  /** Set for a system call on a file. */
  readonly file?: FileAccess;
  /** Set for a command or a statement. The title is then a short form of the body. */
  readonly isCommand?: boolean;
  /** Whether it only asks for data. */
  readonly isRead?: boolean;
  /** Whether clients send it by themselves when they connect. */
  readonly isHandshake?: boolean;
  /** Set if the body names a script: the position after that name. */
  readonly dataStart?: number;
  /** Set for the call of a script: the position of each key and argument in the body, and whether it is all text. */
  readonly scriptArguments?: readonly { readonly start: number; readonly isText: boolean }[];
  /** Set if the target holds the call until it has data: for how long at most. 0 is without a limit. */
  readonly blocksMicros?: number;
  /** Missing if it is not known for certain. */
  readonly place?: SourcePlace;
  /** The user's lines that have called `place`, innermost first. Helpful if `place` is in a function that makes all calls. */
  readonly callers?: readonly SourcePlace[];
}

/** A system call on a file. Paths in the working directory are relative to it. */
export interface FileAccess {
  /** Such as `read`, `write` or `rename`. */
  readonly action: string;
  readonly path: string;
  /** The new name, for `rename` and `link`. */
  readonly to?: string;
}

/** The data of a line of the type `end`. It has what the caller has got, which after a fault is not what the server sent. */
export interface CallEnd {
  readonly id: string;
  /** Such as `201 Created`, `1 row`, `error 40001`, `ECONNRESET` or `given up`. */
  readonly outcome: string;
  /** The outcome without remarks on its delivery, if that differs. Empty for a success about which nothing is known. */
  readonly status?: string;
  /** The two parts of a status of HTTP, such as 201 and `Created`. Only set for a complete reply. */
  readonly statusCode?: number;
  readonly statusPhrase?: string;
  readonly isFailed: boolean;
  readonly reply?: CallContent;
}

/** The bodies of a call, as far as they have been seen. */
export interface CallBodies {
  readonly request: CallContent;
  /** The part of a reply that has arrived. Missing after the end of the call. */
  readonly partialReply?: CallContent;
}

/** The data of a line of the type `update`: what has become known about a call since its start. */
export interface CallUpdate extends Partial<CallStart> {
  readonly id: string;
  /** The id of the request that the caller was handling. */
  readonly parent?: string;
  /** The number of the explicit transaction that a statement belongs to, if the caller counts them. */
  readonly transaction?: number;
  /** The `batch` that has begun the transaction, if the target counts them. */
  readonly firstBatch?: string;
  /** The effect of a fault on the call, in words. */
  readonly fault?: string;
  /** Set if a body has grown. Decoding takes time, so a reader calls only the last of these functions, after the run. */
  readonly readBodies?: () => CallBodies;
  /** The user's line that the handler of the request has reached at its target, and then the callers of that line. */
  readonly handlerPlaces?: readonly SourcePlace[];
}

/** Timers, connections or files of one kind that a node holds. */
export interface Holding {
  /** Such as `a connection to db (src/pool.ts:4), idle for 70s`. */
  readonly text: string;
  readonly kind: 'timer' | 'file' | 'connection' | 'lost connection';
  /** The line that `text` names. */
  readonly place?: SourcePlace | undefined;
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
  /** The line that has called `process.exit`. */
  readonly place?: SourcePlace | undefined;
  /** Whether an error that nothing catches ends the process. */
  readonly isUncaught: boolean;
}

/** Where nodes record their calls and their output. All nodes of a run have the same one. */
export interface ActivityTrace {
  nameOf(node: number): string;
  addCall(node: number, type: 'start', data: CallStart): void;
  addCall(node: number, type: 'update', data: CallUpdate): void;
  /** The target has got the first bytes of the call. */
  addCall(node: number, type: 'arrival', data: { readonly id: string }): void;
  /** A later end of the same call replaces an earlier one. */
  addCall(node: number, type: 'end', data: CallEnd): void;
  addOutput(node: number, output: OutputRecord): void;
  addExit(node: number, exit: OwnExit): void;
}
