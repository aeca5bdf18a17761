/** Parses a connection's traffic into calls. Because it works on raw bytes, it supports any client library. */
import type { CallEvent } from '../calls/call.ts';
import { MAX_KEPT_BYTES } from '../calls/shown.ts';
import { detectInWrite, detectUpgrade } from '../detector.ts';
import type { Protocol, ProtocolReader, ReadConnection, ReadOptions } from '../protocol.ts';

/**
 * The start of a simulated TLS handshake, in which each side sends one line and then continues in plaintext. It mimics
 * a real handshake because some servers sniff the first byte.
 */
export const TLS_HELLO_START = '\x16\x03\x01TLS ';

/** The events that one protocol's reader found in a chunk of traffic. */
export interface Reading {
  /** Undefined if the server sent these bytes before the protocol was detected. */
  readonly protocol: Protocol | undefined;
  readonly events: readonly CallEvent[];
}

/**
 * Detects a connection's protocol and parses its bytes into call events. Each method normally returns one group of
 * events. It returns none for a TLS handshake, and two if the protocol changes partway through a chunk.
 */
export class ConnectionReader {
  readonly #connection: ReadConnection;
  #current: { readonly protocol: Protocol; readonly reader: ProtocolReader } | undefined = undefined;
  #readings: { readonly protocol: Protocol | undefined; readonly events: CallEvent[] }[] = [];
  /** Bytes that the server sent before the protocol was detected. */
  #greeting = '';
  /** Whether the server has yet to reply to a TLS handshake. */
  #awaitsHello = false;
  #hasEnded = false;

  constructor(options: ReadOptions) {
    this.#connection = {
      options,
      emit: (event) => void this.#readings.at(-1)!.events.push(event),
      switchProtocol: (upgrade) => this.#use(upgrade === undefined ? undefined : detectUpgrade(upgrade)),
      passOn: (bytes) => this.#readFromServer(bytes),
    };
  }

  /** The connection's protocol, or undefined until it has been detected. */
  get protocol(): Protocol | undefined {
    return this.#current?.protocol;
  }

  fromClient(bytes: string): readonly Reading[] {
    this.#readings = [];
    if (bytes.startsWith(TLS_HELLO_START)) this.#awaitsHello = true;
    else if (bytes !== '') this.#readFromClient(bytes);
    return this.#readings;
  }

  fromServer(bytes: string): readonly Reading[] {
    this.#readings = [];
    const start = this.#awaitsHello ? bytes.indexOf('\n') + 1 : 0;
    if (start > 0) this.#awaitsHello = false;
    if (!this.#awaitsHello && start < bytes.length) this.#readFromServer(bytes.slice(start));
    return this.#readings;
  }

  /** Ends all pending calls. `cause` is `CLOSED`, `GIVEN_UP` or an error code. Calling this again has no effect. */
  end(cause: string): readonly Reading[] {
    this.#readings = [];
    if (!this.#hasEnded && this.#current !== undefined) this.#beginReading()!.end(cause);
    this.#hasEnded = true;
    return this.#readings;
  }

  #readFromClient(bytes: string): void {
    if (this.#current === undefined) this.#use(detectInWrite(bytes, 'client'));
    const reader = this.#beginReading()!;
    const greeting = this.#greeting;
    this.#greeting = '';
    if (greeting !== '') reader.fromServer(greeting);
    reader.fromClient(bytes);
  }

  #readFromServer(bytes: string): void {
    if (this.#current === undefined && this.#greeting === '') this.#use(detectInWrite(bytes, 'server'));
    const reader = this.#beginReading();
    if (reader !== undefined) reader.fromServer(bytes);
    else if (this.#greeting.length < MAX_KEPT_BYTES) this.#greeting += bytes;
  }

  #beginReading(): ProtocolReader | undefined {
    this.#readings.push({ protocol: this.protocol, events: [] });
    return this.#current?.reader;
  }

  #use(protocol: Protocol | undefined): void {
    this.#current = protocol && { protocol, reader: protocol.createReader(this.#connection) };
  }
}
