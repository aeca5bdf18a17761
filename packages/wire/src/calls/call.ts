/** A call on a connection, and what happens to it. All protocols have the same form. */
import type { ReplyOutcome } from './reply-outcome.ts';
import type { SqlStatement } from '../sql/statement.ts';
import type { ShownReply, ShownRequest } from './shown.ts';

/** The outcomes of calls whose connection ends without an error: at the server, and at the client. */
export const CLOSED = 'connection closed';
export const GIVEN_UP = 'given up';

/**
 * The promise of a protocol about replies. `status`: each call gets one with a status of HTTP. `each`: each call gets
 * one. `unknown`: a call may be a one-way message.
 */
export type Replies = 'status' | 'each' | 'unknown';

/** The fields are what faults and rules need. Texts for people are only computed when somebody asks for them. */
export interface Call {
  /** The same for all calls that differ only in their data, such as `POST shop/orders/*` or `UPDATE account to db`. */
  readonly kind: string;
  /** Whether it commits writes in a database. */
  readonly isCommit?: boolean;
  /** The approximate size of a request whose body needs more than one packet or write. */
  readonly uploadBytes?: number | undefined;
  /** Set for a step before a call, such as the preparation of a statement. No further event is about it. */
  readonly isPreparation?: boolean;
  readonly statement?: SqlStatement;
  /** The id of the batch of a statement. The facts of its server have the same one. */
  readonly batch?: string;
  /** Set for a request of any version of HTTP. */
  readonly http?: HttpState;
  describe(): ShownRequest;
}

export interface HttpState {
  /** Empty if the request names none. */
  readonly host: string;
  /** Undefined until the head of the response has arrived. */
  readonly status: number | undefined;
  /** Undefined until then too. It judges the body only after its end, and if the reader keeps it. */
  readonly outcome: ReplyOutcome | undefined;
  /** The `Location` of the response, or else its body if the reader keeps it. Empty without a response. */
  readonly gist: string;
  /** Whether the response has a `Content-Length`. */
  readonly hasLength: boolean;
  /** Whether only the end of the connection marks the end of the response. */
  readonly endsWithConnection: boolean;
}

export type CallEvent =
  /** The client has written the start of a call, and then more of its body. */
  | { readonly type: 'call' | 'request-body'; readonly call: Call }
  /** The status of a response has arrived. */
  | { readonly type: 'reply-head'; readonly call: Call }
  | { readonly type: 'reply-body'; readonly call: Call; readonly bytes: string }
  /** The call ends: with a complete reply, because one side cancels it, or with its connection. */
  | { readonly type: 'reply' | 'cancel' | 'break'; readonly call: Call; readonly describe: () => ShownReply }
  /** The server has refused the login, so no call on this connection can succeed. */
  | { readonly type: 'refusal'; readonly reason: string }
  /** A message of the server replies to no call. */
  | { readonly type: 'push'; readonly describe: () => string }
  /** The call belongs to an explicit transaction. `id` is that of the batch which has begun it. */
  | { readonly type: 'transaction'; readonly call: Call; readonly id: string }
  /** A statement or a row has this value for a column with a secret name. */
  | { readonly type: 'secret'; readonly value: string };
