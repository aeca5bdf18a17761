/** A protocol-independent model of a call and its lifecycle. */
import type { ReplyOutcome } from './reply-outcome.ts';
import type { SqlStatement } from '../sql/statement.ts';
import type { ShownReply, ShownRequest } from './shown.ts';

/** A pending call's outcome when the server (`CLOSED`) or the client (`GIVEN_UP`) closes the connection cleanly. */
export const CLOSED = 'connection closed';
export const GIVEN_UP = 'caller gave up';

/**
 * Describes how a protocol replies. With `each`, every call receives a reply. With `status`, that reply also carries an
 * HTTP status. With `unknown`, a call may be a one-way message.
 */
export type Replies = 'status' | 'each' | 'unknown';

/** A call, with the fields that faults and rules need. Display text is computed on demand by `describe`. */
export interface Call {
  /** Groups calls that differ only in their data. Examples: `POST shop/orders/*`, `UPDATE account to db`. */
  readonly kind: string;
  /** Whether the call commits database writes. */
  readonly isCommit?: boolean;
  /** The approximate size of a request whose body needs more than one packet or write. */
  readonly uploadBytes?: number | undefined;
  /** Whether this is only a preliminary step, such as preparing a statement. Such steps emit no further events. */
  readonly isPreparation?: boolean;
  readonly statement?: SqlStatement;
  /** Identifies a group of statements that were sent together. The database's own trace records use the same id. */
  readonly batch?: string;
  /** Set for HTTP/1 and HTTP/2 requests. */
  readonly http?: HttpState;
  describe(): ShownRequest;
}

export interface HttpState {
  /** The requested host, or an empty string if the request doesn't specify one. */
  readonly host: string;
  /** The status code, or undefined until the response headers arrive. */
  readonly status: number | undefined;
  /** Classifies the response once its headers arrive. With `keepsBodies`, errors in the complete body count too. */
  readonly outcome: ReplyOutcome | undefined;
  /** The response's `Location` header. If there is none, this is the body, or '' if `keepsBodies` is off. */
  readonly gist: string;
  /** Whether the response has a `Content-Length`. */
  readonly hasLength: boolean;
  /** Whether the response body is delimited only by the connection closing. */
  readonly endsWithConnection: boolean;
}

export type CallEvent =
  /** The client starts a call (`call`) or writes more of its body (`request-body`). */
  | { readonly type: 'call' | 'request-body'; readonly call: Call }
  /** The response's status and headers arrive. */
  | { readonly type: 'reply-head'; readonly call: Call }
  | { readonly type: 'reply-body'; readonly call: Call; readonly bytes: string }
  /** The call ends because the reply is complete, one side cancels it, or the connection closes. */
  | { readonly type: 'reply' | 'cancel' | 'break'; readonly call: Call; readonly describe: () => ShownReply }
  /** The server rejected the login, so no call on this connection can succeed. */
  | { readonly type: 'refusal'; readonly reason: string }
  /** The server sends an unsolicited message. */
  | { readonly type: 'push'; readonly describe: () => string }
  /** The call is part of an explicit transaction. `id` identifies the batch that started the transaction. */
  | { readonly type: 'transaction'; readonly call: Call; readonly id: string }
  /** A statement or row contains this value in a sensitive column, such as `password`. */
  | { readonly type: 'secret'; readonly value: string };

export function brokenCall(call: Call, outcome: string): CallEvent {
  return { type: 'break', call, describe: () => ({ outcome, isFailed: true }) };
}
