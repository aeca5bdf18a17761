/** The interface that every protocol implements. To add a protocol, create a folder and list it in `detector.ts`. */
import type { CallEvent, Replies } from './calls/call.ts';
import type { Span } from './secret-names.ts';

export type Side = 'client' | 'server';

export interface Protocol {
  /** The name displayed with each call, such as `http`, `sql` or `redis`. Related protocols may share a name. */
  readonly name: string;
  readonly replies: Replies;
  readonly isSql?: boolean;
  /** Whether one connection can carry concurrent calls with interleaved replies. */
  readonly isMultiplexed?: boolean;
  /** The `Upgrade` header value that switches an HTTP connection to this protocol. */
  readonly upgrade?: string;
  /** Whether these are the first bytes that a client of this protocol sends. */
  isStart?(bytes: string): boolean;
  /** Whether these bytes are a server's greeting, for protocols in which the server sends first. */
  isGreeting?(bytes: string): boolean;
  /** Whether the bytes are too short for `isStart` or `isGreeting`, but could match once more arrive. */
  isCutStart?(bytes: string, from: Side): boolean;
  createReader(connection: ReadConnection): ProtocolReader;
  /** Extracts application messages, for protocols that programs use as a transport. */
  readPayloads?(connection: PayloadConnection): PayloadHandlers;

  // Fault injection.
  /** Builds a proxy's error reply, such as `429 Too Many Requests`, which also closes the connection. */
  refuse?(status: string, reason: string): string;
  /** Limits where a reply may be truncated. If this is missing or returns undefined, any position is allowed. */
  findCut?(reply: string): Cut | undefined;

  // Inspection of single packets, which may start or end mid-message. These must ignore other protocols' bytes.
  /** Returns a label, such as `POST /orders` or `200 OK`, for the first message that starts in the packet. */
  nameStart?(bytes: string): string | undefined;
  /** Summarizes the packet's calls or replies on one line. */
  summarize?(bytes: string, to: Side): string | undefined;
  /** Finds credentials that can only be located by parsing this protocol. Called for every string being masked. */
  findCredentials?(bytes: string): Span[];
}

export interface Cut {
  /** The shortest length to which the reply may be truncated. */
  readonly minBytes: number;
  /** Whether the client can tell that the reply is incomplete if the connection closes without an error. */
  readonly isNoticeable: boolean;
}

/** Parses one connection. It receives every byte exactly once and in order, in chunks of any size. */
export interface ProtocolReader {
  fromClient(bytes: string): void;
  fromServer(bytes: string): void;
  /** Ends all pending calls. `cause` is `CLOSED`, `GIVEN_UP` or an error code. */
  end(cause: string): void;
}

export interface ReadOptions {
  /** The server's name, as it appears in labels such as `UPDATE account to db`. */
  readonly server: string;
  /** Whether to keep message bodies. Set this if the calls will be displayed. */
  readonly keepsBodies?: boolean;
  /** Decompresses a possibly truncated body according to its `Content-Encoding`. Returns undefined on failure. */
  readonly decompress?: (bytes: string, encoding: string) => Uint8Array | undefined;
}

interface SwitchableConnection {
  /** Switches to the protocol with this `upgrade` value. Omit it for a tunnel, which restarts protocol detection. */
  switchProtocol(upgrade?: string): void;
  /** Forwards bytes that arrived after the switch to the new protocol. */
  passOn(bytesFromServer: string): void;
}

export interface ReadConnection extends SwitchableConnection {
  readonly options: ReadOptions;
  emit(event: CallEvent): void;
}

/** A whole message, without its framing. */
export interface Payload {
  readonly type: 'http' | 'grpc' | 'websocket' | 'tcp';
  readonly bytes: string;
  /** The HTTP or gRPC request path. It is set on responses too. */
  readonly path?: string;
  /** The status code of an HTTP or gRPC response. */
  readonly status?: number;
  /** The request that this responds to. Undefined if the client streamed several requests in one call. */
  readonly request?: Payload | undefined;
}

export interface PayloadConnection extends SwitchableConnection {
  emit(payload: Payload): void;
}

/** One handler per side, called with the bytes that this side sends. */
export interface PayloadHandlers extends Record<Side, (bytes: string) => void> {
  /** Called when the server closes the connection. */
  close?(): void;
}
