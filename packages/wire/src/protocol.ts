/** The interface of a protocol. Each one is a folder, and a line in `detector.ts`. */
import type { CallEvent, Replies } from './calls/call.ts';
import type { Span } from './secret-names.ts';

export type Side = 'client' | 'server';

export interface Protocol {
  /** Shown with its calls, such as `http`, `sql` or `redis`. Versions of a protocol share it. */
  readonly name: string;
  readonly replies: Replies;
  /** Set if its calls are statements of SQL. */
  readonly isSql?: boolean;
  /** Set if a connection carries several calls at once, whose replies are mixed. */
  readonly isMultiplexed?: boolean;
  /** Tells the user how to limit the wait for a reply. */
  readonly timeoutAdvice?: string;
  /** The value of the header `Upgrade` that switches a connection of HTTP to this protocol. */
  readonly upgrade?: string;
  /** Whether these are the first bytes that a client of this protocol sends. */
  isStart?(bytes: string): boolean;
  /** Whether these are the first bytes of a server that does not wait for its client. */
  isGreeting?(bytes: string): boolean;
  /** Whether the first bytes of a side are too few for `isStart` or `isGreeting`, and more of them may fit. */
  isCutStart?(bytes: string, from: Side): boolean;
  createReader(connection: ReadConnection): ProtocolReader;
  /** Set if programs send their own messages in this protocol. */
  readPayloads?(connection: PayloadConnection): PayloadHandlers;

  // For faults.
  /** Returns the reply with which a proxy refuses a call and closes the connection. `status` is such as `429 Too Many Requests`. */
  refuse?(status: string, reason: string): string;
  /** Says how the start of a reply can be cut. Without it, or if it returns undefined, any cut will do. */
  findCut?(reply: string): Cut | undefined;

  // For a packet by itself, which may start and end anywhere. They return undefined for bytes of other protocols.
  /** Names the first request or response that starts in the packet, such as `POST /orders` or `200 OK`. */
  nameStart?(bytes: string): string | undefined;
  /** Returns the calls or replies in the packet as one line. */
  summarize?(bytes: string, to: Side): string | undefined;
  /** Finds the credentials that only the framing of this protocol shows. It gets every text that is masked. */
  findCredentials?(bytes: string): Span[];
}

export interface Cut {
  /** The number of bytes that arrive in any case. */
  readonly minBytes: number;
  /** Whether the client can tell that the reply is incomplete if the connection closes without an error. */
  readonly isNoticeable: boolean;
}

/** Follows one connection. It gets each byte once and in order, in pieces of any size. */
export interface ProtocolReader {
  fromClient(bytes: string): void;
  fromServer(bytes: string): void;
  /** Ends the open calls. `cause` is `CLOSED`, `GIVEN_UP` or the code of an error. */
  end(cause: string): void;
}

export interface ReadOptions {
  /** Names the server in the kinds of calls. */
  readonly server: string;
  /** Set if calls will be described. Otherwise readers keep no bodies. */
  readonly keepsBodies?: boolean;
  /** Decodes the start of a body with a `Content-Encoding`. Returns undefined if it cannot. */
  readonly decompress?: (bytes: string, encoding: string) => Uint8Array | undefined;
}

interface SwitchableConnection {
  /** Hands the connection to the protocol with this `upgrade`. Without one, it is a tunnel, and is detected again. */
  switchProtocol(upgrade?: string): void;
  /** Passes bytes that have followed the switch to the next protocol. */
  passOn(bytesFromServer: string): void;
}

/** A connection, as the reader of its protocol needs it. */
export interface ReadConnection extends SwitchableConnection {
  readonly options: ReadOptions;
  emit(event: CallEvent): void;
}

/** A whole message, without its framing. */
export interface Payload {
  readonly type: 'http' | 'grpc' | 'websocket' | 'tcp';
  readonly bytes: string;
  /** Of HTTP and gRPC. A reply has that of its request. */
  readonly path?: string;
  /** Of a reply of HTTP or gRPC. */
  readonly status?: number;
  /** Of a reply, unless the call has several requests. */
  readonly request?: Payload | undefined;
}

export interface PayloadConnection extends SwitchableConnection {
  emit(payload: Payload): void;
}

/** Each side's function gets the bytes that it sends. */
export interface PayloadHandlers extends Record<Side, (bytes: string) => void> {
  /** The server has closed the connection. */
  close?(): void;
}
