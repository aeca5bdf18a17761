/** The connections of a real server, in one life of its node. */
import os from 'node:os';
import { MILLISECOND, type Micros } from '@barksim/sim-core';
import { NO_PORT, STANDARD_STREAMS } from './launch.ts';
import type { Datagram, Endpoint } from './relay-contract.ts';
import {
  encodeDatagram,
  encodeIdentity,
  encodeOpening,
  type Identity,
  type ServerClock,
  type ServerExit,
  type ServerReply,
  type ServerRequest,
} from './supervisor-messages.ts';

export type Exchange = (request: ServerRequest) => ServerReply;
type Order = Pick<ServerRequest, 'operation' | 'connection' | 'argument' | 'bytes'>;

/** If its methods use the link, the server gets those requests after the current one. */
export interface Receiver {
  onData(bytes: string, connection: number): void;
  onClose(): void;
}

export interface LinkOptions {
  readonly exchange: Exchange;
  readonly readClock: () => ServerClock;
  readonly identity: Identity;
  /** The main port. */
  readonly port: number;
  /** Gets the standard output. See `Launch.hasStreams`. */
  readonly standardOutput?: Receiver;
  /** Starts a connection to another node, which ends with `establish` or `close`. Default: it is refused. */
  readonly connectOut?: (connection: number, peer: Endpoint) => Receiver;
}

/** The ports from which the connections of barksim itself come. */
const LOCAL_PORTS = { first: 20_000, count: 10_000 };
const BOOT_SPREAD_MICROS: Micros = 20 * MILLISECOND;
const DEAF: Receiver = { onData() {}, onClose() {} };

export class ServerLink {
  /** The monotonic time at which the server needs a `tick`. */
  wakeMicros: Micros | null = null;
  exit: ServerExit | undefined = undefined;
  /** Those on which the server has begun to listen. */
  readonly ports = new Set<number>();
  /** The same for UDP. */
  readonly udpPorts = new Set<number>();
  /** The system calls of the server that the supervisor does not know. */
  readonly refusedCalls = new Set<string>();
  readonly #options: LinkOptions;
  readonly #receivers = new Map<number, Receiver>();
  /** The first one is in progress. */
  readonly #orders: Order[] = [];
  #connectionCount = 0;
  /** That of the last request. */
  #clock: ServerClock | undefined = undefined;
  /** `boot` or `runUntil` has moved the clock of the server to this time. */
  #earliestMicros = -Infinity;

  constructor(options: LinkOptions) {
    this.#options = options;
  }

  /** Whether the server has begun to listen on its main port. */
  get isListening(): boolean {
    const { port } = this.#options;
    return port === NO_PORT || this.ports.has(port) || this.udpPorts.has(port);
  }

  /** The monotonic time of the last request. */
  get nowMicros(): Micros {
    return this.#clock!.monotonicMicros;
  }

  /**
   * Also starts a server again that has exited. Many programs seed their random numbers with the time. With `variesTime`,
   * nodes that boot in the same instant read different ones, as on real machines.
   */
  boot(seed: number, variesTime = false): void {
    if (variesTime) this.#earliestMicros = this.#options.readClock().monotonicMicros + (seed % BOOT_SPREAD_MICROS);
    this.exit = undefined;
    for (const each of [this.ports, this.udpPorts, this.#receivers]) each.clear();
    this.#receivers.set(STANDARD_STREAMS, this.#options.standardOutput ?? DEAF);
    this.#request({ operation: 'boot', argument: seed, bytes: encodeIdentity(this.#options.identity) });
  }

  tick(): void {
    this.#request({ operation: 'tick' });
  }

  /** Moves the clock of the server ahead of that of its node, by at most `maxMicros`. Returns the last `isDone()`. */
  runUntil(isDone: () => boolean, maxMicros: Micros): boolean {
    const endMicros = this.nowMicros + maxMicros;
    while (!isDone()) {
      if (this.wakeMicros === null || this.wakeMicros > endMicros) return false;
      this.#earliestMicros = Math.max(this.#earliestMicros, this.wakeMicros);
      this.tick();
    }
    return true;
  }

  /** Returns the number of the new connection. By default, it comes from the node itself. */
  connect(receiver: Receiver, port = this.#options.port, peer = this.#localPeer()): number {
    const connection = this.#connectionCount;
    this.#connectionCount += 1;
    this.#receivers.set(connection, receiver);
    this.#request({ operation: 'open', connection, bytes: encodeOpening(peer, port) });
    return connection;
  }

  /** Lets a `connect` of the server succeed. */
  establish(connection: number): void {
    this.#request({ operation: 'connected', connection });
  }

  /** The receiver has the reply when this returns, unless the server sleeps before it. */
  send(connection: number, bytes: string): void {
    this.#request({ operation: 'send', connection, bytes });
  }

  deliver(datagram: Datagram): void {
    this.#request({ operation: 'datagram', argument: datagram.port, bytes: encodeDatagram(datagram) });
  }

  /** Ends the input, or refuses a `connect` of the server. The server may still reply, and then closes its end. */
  close(connection: number): void {
    this.#request({ operation: 'close', connection });
  }

  /** The next call of the server on this connection fails. */
  reset(connection: number): void {
    this.#request({ operation: 'close', connection, argument: 1 });
  }

  /** Signals the process that serves a connection, or else the main process. */
  signal(name: NodeJS.Signals, connection?: number): void {
    this.#request({ operation: 'signal', connection, argument: os.constants.signals[name] });
  }

  /** Returns a link that goes on from here through another exchange. Only `runUntil` moves its clock. */
  branch(exchange: Exchange): ServerLink {
    const clock = { ...this.#clock!, syncMicros: 0 };
    const link = new ServerLink({ ...this.#options, exchange, readClock: () => clock, connectOut: () => DEAF });
    link.#connectionCount = this.#connectionCount;
    link.#clock = clock;
    for (const port of this.ports) link.ports.add(port);
    link.exit = this.exit;
    return link;
  }

  #request(order: Order): void {
    if (this.#orders.push(order) > 1) return;
    try {
      for (const next of this.#orders)
        if (this.exit === undefined) this.#apply(this.#options.exchange(this.#addClock(next)));
    } finally {
      this.#orders.length = 0;
    }
  }

  /** All requests get the same shape, which keeps the code that reads them fast. */
  #addClock({ operation, connection, argument, bytes }: Order): ServerRequest {
    const { monotonicMicros, wallMicros, syncMicros } = this.#readClock();
    return { operation, connection, argument, bytes, monotonicMicros, wallMicros, syncMicros };
  }

  #readClock(): ServerClock {
    const { monotonicMicros, wallMicros, syncMicros } = this.#options.readClock();
    const leadMicros = Math.max(0, this.#earliestMicros - monotonicMicros);
    this.#clock = { monotonicMicros: monotonicMicros + leadMicros, wallMicros: wallMicros + leadMicros, syncMicros };
    return this.#clock;
  }

  #apply(reply: ServerReply): void {
    const { outputs, wakeMicros, exit, listens = [], receives = [], connects = [], refusedCalls = [] } = reply;
    this.wakeMicros = exit === undefined ? wakeMicros : null;
    this.exit = exit;
    for (const port of listens) this.ports.add(port);
    for (const port of receives) this.udpPorts.add(port);
    for (const name of refusedCalls) this.refusedCalls.add(name);
    for (const { connection, peer } of connects) this.#receivers.set(connection, this.#connectOut(connection, peer));
    for (const { connection, bytes, isClosed } of outputs) {
      const receiver = this.#receivers.get(connection);
      if (bytes !== '') receiver?.onData(bytes, connection);
      if (isClosed && this.#receivers.delete(connection)) receiver!.onClose();
    }
  }

  #connectOut(connection: number, peer: Endpoint): Receiver {
    if (this.#options.connectOut !== undefined) return this.#options.connectOut(connection, peer);
    this.close(connection);
    return DEAF;
  }

  #localPeer(): Endpoint {
    return { address: '127.0.0.1', port: LOCAL_PORTS.first + (this.#connectionCount % LOCAL_PORTS.count) };
  }
}
