/** Reassembles a connection's traffic into complete messages, for checks that inspect message content. */
import { detectInPackets, detectUpgrade } from '../detector.ts';
import type { Splitter } from '../framer.ts';
import type { Payload, PayloadConnection, PayloadHandlers, Protocol, Side } from '../protocol.ts';
import { TLS_HELLO_START } from './connection-reader.ts';

export class PayloadReader {
  readonly #createSplitter: () => Splitter;
  readonly #connection: PayloadConnection = {
    emit: (payload) => void this.#found.push(payload),
    switchProtocol: (upgrade) => this.#use(upgrade === undefined ? undefined : detectUpgrade(upgrade)),
    passOn: (bytes) => this.#read('server', bytes),
  };
  #handlers: PayloadHandlers | undefined = undefined;
  /** The first bytes from each side, buffered until the protocol is detected. */
  #start = { client: '', server: '' };
  #found: Payload[] = [];

  /** `createSplitter` finds the message boundaries in protocols other than HTTP, HTTP/2 and WebSocket. */
  constructor(createSplitter: () => Splitter) {
    this.#createSplitter = createSplitter;
  }

  /** Returns the messages that these bytes complete. */
  read(from: Side, bytes: string): Payload[] {
    const plain = bytes.startsWith(TLS_HELLO_START) ? bytes.slice(bytes.indexOf('\n') + 1) : bytes;
    this.#found = [];
    if (plain !== '') this.#read(from, plain);
    return this.#found;
  }

  /** Handles the server closing the connection. Returns the response that this completes, if any. */
  close(): Payload[] {
    this.#found = [];
    this.#handlers?.close?.();
    return this.#found;
  }

  #read(from: Side, bytes: string): void {
    if (this.#handlers !== undefined) return this.#handlers[from](bytes);
    const start = this.#start;
    start[from] += bytes;
    this.#use(detectInPackets(start[from], from));
    if (this.#handlers === undefined) return;
    this.#start = { client: '', server: '' };
    for (const side of ['client', 'server'] as const) if (start[side] !== '') this.#read(side, start[side]);
  }

  #use(protocol: Protocol | undefined): void {
    this.#handlers =
      protocol && (protocol.readPayloads?.(this.#connection) ?? { client: this.#readTcp(), server: this.#readTcp() });
  }

  #readTcp(): PayloadHandlers[Side] {
    const splitter = this.#createSplitter();
    return (bytes) => {
      for (const message of splitter.split(bytes)) this.#found.push({ type: 'tcp', bytes: message });
    };
  }
}
