/** Requests and replies as reports and pages show them. */

/** Readers keep this many bytes of a request or a reply. It leaves room for compression and for masking. */
export const MAX_KEPT_BYTES = 128 * 1_024;
/** A longer reply is only counted in its outcome. */
export const MAX_OUTCOME_LENGTH = 80;

/** A request or a reply as text. */
export interface CallContent {
  /** The header lines of HTTP, or the text of a script. */
  readonly head?: string;
  /** Without the framing of its protocol. */
  readonly body: string;
  /** The size of the whole body. Only set if `body` is cut. */
  readonly wholeBytes?: number;
}

export interface ShownRequest {
  /** Such as `POST /orders` or `SET lock:7 a NX`. */
  readonly title: string;
  readonly request: CallContent;
  /** The part of a reply that has arrived. Missing after the end of the call. */
  readonly partialReply?: CallContent;
  /** Set for a command or a statement. The title is then a short form of the body. */
  readonly isCommand?: boolean;
  /** Whether it only asks for data. */
  readonly isRead?: boolean;
  /** Whether clients send it by themselves when they connect. */
  readonly isHandshake?: boolean;
  /** Set if the server holds the call until it has data, as for `BLPOP`: for how long at most. 0 is without a limit. */
  readonly blocksMicros?: number;
  /** Set if the body names a script: the position after that name. */
  readonly dataStart?: number;
  /** Set for the call of a script: the position of each key and argument in the body, and whether it is all text. */
  readonly scriptArguments?: readonly { readonly start: number; readonly isText: boolean }[];
}

export interface ShownReply {
  /** Such as `201 Created`, `1 row`, `error 40001` or `ECONNRESET`. */
  readonly outcome: string;
  /** The outcome without remarks on its delivery, if that differs. Empty for a success about which nothing is known. */
  readonly status?: string;
  /** The two parts of a status of HTTP, such as 201 and `Created`. Only set for a complete reply. */
  readonly statusCode?: number;
  readonly statusPhrase?: string;
  readonly isFailed: boolean;
  readonly reply?: CallContent;
}

/** Returns the content of a body of `wholeBytes` bytes, of which only the start may have been kept. */
export function keptContent(body: string, wholeBytes: number): CallContent {
  return wholeBytes > MAX_KEPT_BYTES ? { body, wholeBytes } : { body };
}
