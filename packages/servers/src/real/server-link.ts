/** The connections to one boot of a real server. */
import os from 'node:os';
import type { Micros } from '@barksim/sim-core';
import type { ServerReply, ServerRequest } from './scheduled-server.ts';

export type Exchange = (request: ServerRequest) => ServerReply;
export type ServerClock = Pick<ServerRequest, 'monotonicMicros' | 'wallMicros' | 'syncMicros'>;
type Order = Omit<ServerRequest, keyof ServerClock>;

/** Its methods must not use the link. */
export interface Receiver {
  onData(bytes: string): void;
  onClose(): void;
}

export class ServerLink {
  /** The monotonic time at which the server needs a `tick`. */
  wakeMicros: Micros | null = null;
  hasExited = false;
  readonly #exchange: Exchange;
  readonly #readClock: () => ServerClock;
  readonly #receivers = new Map<number, Receiver>();
  #connectionCount = 0;
  #lastClock: ServerClock | undefined = undefined;

  constructor(exchange: Exchange, readClock: () => ServerClock) {
    this.#exchange = exchange;
    this.#readClock = readClock;
  }

  /** The server is ready at once: its syncs take no time yet. */
  boot(seed: number): void {
    this.#request({ operation: 'boot', argument: seed }, { ...this.#readClock(), syncMicros: 0 });
  }

  tick(): void {
    this.#request({ operation: 'tick' });
  }

  /** Returns the number of the new connection. */
  connect(receiver: Receiver): number {
    const connection = this.#connectionCount;
    this.#connectionCount += 1;
    this.#receivers.set(connection, receiver);
    this.#request({ operation: 'open', connection });
    return connection;
  }

  send(connection: number, bytes: string): void {
    if (this.#receivers.has(connection)) this.#request({ operation: 'send', connection, bytes });
  }

  /** Ends the input. The server may still reply, and then closes its end. */
  close(connection: number): void {
    if (this.#receivers.has(connection)) this.#request({ operation: 'close', connection });
  }

  /** Signals the process that serves a connection, or else the main process. */
  signal(name: 'SIGINT' | 'SIGTERM', connection = -1): void {
    if (connection < 0 || this.#receivers.has(connection))
      this.#request({ operation: 'signal', connection, argument: os.constants.signals[name] });
  }

  /** Returns a link that goes on from here through another exchange, while the time stands still. */
  branch(exchange: Exchange): ServerLink {
    const clock = { ...this.#lastClock!, syncMicros: 0 };
    const link = new ServerLink(exchange, () => clock);
    link.#connectionCount = this.#connectionCount;
    return link;
  }

  #request(order: Order, clock = this.#readClock()): void {
    if (this.hasExited) return;
    this.#lastClock = clock;
    const { outputs, wakeMicros, hasExited } = this.#exchange({ ...order, ...clock });
    this.wakeMicros = wakeMicros;
    this.hasExited = hasExited;
    for (const { connection, bytes, isClosed } of outputs) {
      const receiver = this.#receivers.get(connection);
      if (bytes !== '') receiver?.onData(bytes);
      if (isClosed && this.#receivers.delete(connection)) receiver!.onClose();
    }
  }
}
