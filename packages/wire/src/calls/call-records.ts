/** The data of the trace lines of the kind `call`. Tracers write them, and the debugger reads them. */
import type { Replies } from './call.ts';
import type { ShownReply, ShownRequest } from './shown.ts';

/** A line of the type `start`. Plain JSON. */
export interface CallStart extends Omit<ShownRequest, 'partialReply'> {
  /** Unique in the run. */
  readonly id: string;
  /** A name for people, such as `http` or `file`. Code reads the other fields. */
  readonly protocol: string;
  /** Default: `each`. */
  readonly replies?: Replies;
  /** Whether the target is a database of SQL. */
  readonly isSql?: boolean;
  /** Whether a trial has taken the request from its step, to send it later. */
  readonly isWithdrawn?: boolean;
  /** Whether the call stays within its node. */
  readonly isLocal?: boolean;
  /** The node that is called. For a file, it is the caller. For SQLite, it is the name of the database. */
  readonly target: string;
  /** As in a `call-fault`, such as `POST shop/orders/*`. */
  readonly kind: string;
  /** Set for a message of the target that replies to no call. */
  readonly isPushed?: boolean;
  readonly isDatagram?: boolean;
  /** The id of the requests that the caller has sent together. The facts of the target have the same one. */
  readonly batch?: string;
  /** Set for a system call on a file. */
  readonly file?: FileAccess;
}

/** A system call on a file. Paths in the working directory are relative to it. */
export interface FileAccess {
  /** Such as `read`, `write` or `rename`. */
  readonly action: string;
  readonly path: string;
  /** The new name, for `rename` and `link`. */
  readonly to?: string;
}

/** A line of the type `end`. It has what the caller has got, which after a fault is not what the server sent. */
export interface CallEnd extends ShownReply {
  readonly id: string;
}

/** The bodies of a call, as far as they have been seen. */
export type CallBodies = Pick<ShownRequest, 'request' | 'partialReply'>;

/** A line of the type `update`: what has become known about a call since its start. */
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
}

/** The data of a line of the kind `connection`: something happens to a connection that the node has begun. */
export type ConnectionStep = { readonly id: number } & (
  | { readonly type: 'start'; readonly target: string }
  | { readonly type: 'open' }
  /** `call` is the id of a call that starts on it. */
  | { readonly type: 'call'; readonly call: string }
  /** The same for a request of HTTP/1. */
  | { readonly type: 'request'; readonly call: string }
  /** The network stops passing its segments. `isBusy`: at a read or write, and not at the start of a fault. */
  | { readonly type: 'drop'; readonly isBusy: boolean }
  /** The process at this side ends, for whatever reason. Only for a connection with calls. */
  | { readonly type: 'process-end'; readonly side: 'client' | 'server' }
  /** `cause` is such as `ETIMEDOUT` or `EOF`. It is missing if the node itself has closed the connection. */
  | { readonly type: 'end'; readonly cause?: string }
);
