/** Turns the bytes of one connection into calls. It reads the bytes, so it works for every client library. */
import type { CallEvent } from '../calls/call.ts';
import { MAX_KEPT_BYTES } from '../calls/shown.ts';
import { detectInWrite, detectUpgrade, PROTOCOLS } from '../detector.ts';
import type { Protocol, ProtocolReader, ReadConnection, ReadOptions } from '../protocol.ts';

/**
 * In the model of TLS, each side sends one line, and then plain bytes. The line starts like a real handshake, for servers
 * that look at the first byte.
 */
export const TLS_HELLO_START = '\x16\x03\x01TLS ';

/** The events that one protocol has found in a piece of a connection. */
export interface Reading {
  /** Undefined if the server has sent the bytes before the protocol is known. */
  readonly protocol: Protocol | undefined;
  readonly events: readonly CallEvent[];
}

/** Each method returns one reading. It returns none for a TLS handshake, and two if the protocol changes within the bytes. */
export class ConnectionReader {
  readonly #protocols: readonly Protocol[];
  readonly #connection: ReadConnection;
  #current: { readonly protocol: Protocol; readonly reader: ProtocolReader } | undefined = undefined;
  #readings: { readonly protocol: Protocol | undefined; readonly events: CallEvent[] }[] = [];
  /** The bytes that the server has sent before the protocol is known. */
  #greeting = '';
  /** Whether the reply to a TLS handshake is still to come. */
  #awaitsHello = false;
  #hasEnded = false;

  constructor(options: ReadOptions, protocols: readonly Protocol[] = PROTOCOLS) {
    this.#protocols = protocols;
    this.#connection = {
      options,
      emit: (event) => void this.#readings.at(-1)!.events.push(event),
      switchProtocol: (upgrade) => this.#use(upgrade === undefined ? undefined : detectUpgrade(upgrade, protocols)),
      passOn: (bytes) => this.#readFromServer(bytes),
    };
  }

  /** Undefined until the bytes have shown it. */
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

  /** Ends the open calls. `cause` is `CLOSED`, `GIVEN_UP` or the code of an error. Only the first cause counts. */
  end(cause: string): readonly Reading[] {
    this.#readings = [];
    if (!this.#hasEnded && this.#current !== undefined) this.#beginReading()!.end(cause);
    this.#hasEnded = true;
    return this.#readings;
  }

  #readFromClient(bytes: string): void {
    if (this.#current === undefined) this.#use(detectInWrite(bytes, 'client', this.#protocols));
    const [reader, greeting] = [this.#beginReading()!, this.#greeting];
    this.#greeting = '';
    if (greeting !== '') reader.fromServer(greeting);
    reader.fromClient(bytes);
  }

  #readFromServer(bytes: string): void {
    if (this.#current === undefined && this.#greeting === '')
      this.#use(detectInWrite(bytes, 'server', this.#protocols));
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
