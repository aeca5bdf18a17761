/** The payloads of `call` trace lines, which tracers write and the debugger reads. */
import type { Replies } from './call.ts';
import type { ShownReply, ShownRequest } from './shown.ts';

/** The payload of a `start` line. It contains only plain JSON. */
export interface CallStart extends Omit<ShownRequest, 'partialReply'> {
  /** An id that is unique within the run. */
  readonly id: string;
  /** A display name, such as `http` or `file`. Code should branch on the other fields instead. */
  readonly protocol: string;
  /**
   * Whether calls get a reply: always (`each`, the default), always and with an HTTP status (`status`), or not
   * necessarily (`unknown`).
   */
  readonly replies?: Replies;
  readonly isSql?: boolean;
  /** Whether `serialRuns` intercepted this request in order to send it later. */
  readonly isWithdrawn?: boolean;
  /** Whether the call stays within its node. */
  readonly isLocal?: boolean;
  /** The node being called. For file operations this is the caller itself, and for SQLite it is the database name. */
  readonly target: string;
  /** The call kind that a `call-fault` matches on, such as `POST shop/orders/*`. */
  readonly kind: string;
  /** Whether this is an unsolicited message from the target. */
  readonly isPushed?: boolean;
  readonly isDatagram?: boolean;
  /** Identifies a group of statements that were sent together. The database's own trace records use the same id. */
  readonly batch?: string;
  /** Set for a system call on a file. */
  readonly file?: FileAccess;
}

/** A system call on a file. Paths inside the working directory are stored as relative paths. */
export interface FileAccess {
  /** The operation, such as `read`, `write` or `rename`. */
  readonly action: string;
  readonly path: string;
  /** The new name, for `rename` and `link`. */
  readonly to?: string;
}

/** The payload of an `end` line. It records the reply as the caller received it, including the effects of faults. */
export interface CallEnd extends ShownReply {
  readonly id: string;
}

/** The parts of a call's request and reply bodies seen so far. */
export type CallBodies = Pick<ShownRequest, 'request' | 'partialReply'>;

/** The payload of an `update` line, which adds information that wasn't available when the call started. */
export interface CallUpdate extends Partial<CallStart> {
  readonly id: string;
  /** The id of the request that the caller was handling. */
  readonly parent?: string;
  /** The number of the statement's transaction. Only set for SQLite, which has no server to assign one. */
  readonly transaction?: number;
  /** The `batch` id of the statement that began the transaction. Only set for database servers. */
  readonly firstBatch?: string;
  /** A description of how a fault affected the call. */
  readonly fault?: string;
  /**
   * Returns the bodies so far. Decoding is expensive, so this is only called on a call's last update, after the run.
   */
  readonly readBodies?: () => CallBodies;
}

/** The payload of a `connection` trace line, which records an event on one of the node's outgoing connections. */
export type ConnectionStep = { readonly id: number } & (
  | { readonly type: 'start'; readonly target: string }
  | { readonly type: 'open' }
  /** The call with the given id starts on this connection. */
  | { readonly type: 'call'; readonly call: string }
  /** Like `call`, but for an HTTP/1 request. */
  | { readonly type: 'request'; readonly call: string }
  /**
   * The network starts dropping segments. `isBusy` is set if a read or write triggered this, rather than the start of a
   * fault.
   */
  | { readonly type: 'drop'; readonly isBusy: boolean }
  /** The process on the given side exits or crashes. Recorded only for connections that carry calls. */
  | { readonly type: 'process-end'; readonly side: 'client' | 'server' }
  /** The connection ends with a `cause` such as `ETIMEDOUT` or `EOF`. There is no cause if this node closed it. */
  | { readonly type: 'end'; readonly cause?: string }
);
