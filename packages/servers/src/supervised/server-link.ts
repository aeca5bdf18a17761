/** Manages a real server's connections during one boot of its node. */
import os from 'node:os';
import type { TcpTimeouts } from '@barksim/processes';
import { MILLISECOND, type Micros } from '@barksim/sim-core';
import { NO_PORT, STANDARD_STREAMS } from './launch.ts';
import type { Datagram, Endpoint } from './relay-contract.ts';
import {
  encodeDatagram,
  encodeHosts,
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

/** Receives a connection's output. Requests made from these callbacks are queued behind the current request. */
export interface Receiver {
  onData(bytes: string, connection: number): void;
  /** Asks for a call to `ServerLink.acknowledge`, once the output so far has arrived. Default: it has. */
  onFilling?(connection: number): void;
  onTimeouts?(timeouts: TcpTimeouts): void;
  /** `isAborted` says whether the close sends a reset. */
  onClose?(isAborted: boolean): void;
}

/** Observes the bytes on one connection before they are delivered. */
export interface Tap {
  /** Called with the client's bytes before they are forwarded. It may send its own requests to the server first. */
  fromClient?(bytes: string): void;
  /** Rewrites the client's bytes before they reach the server. */
  adaptInput?(bytes: string): string;
  fromServer?(bytes: string): void;
  /** Rewrites the server's bytes before they reach the client. */
  adaptOutput?(bytes: string): string;
  /** Called when the server closes the connection. */
  onClose?(): void;
  /** Describes the request, login or greeting that the client is waiting on. Only migrations use this. */
  describeRunning?(): string | undefined;
}

export interface LinkOptions {
  readonly exchange: Exchange;
  readonly readClock: () => ServerClock;
  readonly identity: Identity;
  /** The main port, which clients connect to. */
  readonly port: number;
  /** Receives stdout. See `Launch.hasStreams`. */
  readonly standardOutput?: Receiver;
  /**
   * Starts connecting to another node. The outcome is reported later with `establish` or `close`. By default, outbound
   * connections are refused.
   */
  readonly connectOut?: (connection: number, peer: Endpoint) => Receiver;
}

/** The source ports for barksim's own connections. */
const LOCAL_PORTS = { first: 20_000, count: 10_000 };
const BOOT_SPREAD_MICROS: Micros = 20 * MILLISECOND;
/** A recording must replay on any system, so these don't come from `os.constants`. */
const LINUX_ERRNOS: Readonly<Record<string, number>> = {
  ECONNRESET: 104,
  ETIMEDOUT: 110,
  ECONNREFUSED: 111,
  EHOSTUNREACH: 113,
};
const NULL_RECEIVER: Receiver = { onData() {} };

export class ServerLink {
  readonly port: number;
  /** The monotonic time at which the server's next timer fires and `tick` must be called, or null if there is none. */
  wakeMicros: Micros | null = null;
  exit: ServerExit | undefined = undefined;
  /** The TCP ports that the server has started listening on. */
  readonly ports = new Set<number>();
  readonly udpPorts = new Set<number>();
  /** The unsupported system calls that the server has made. */
  readonly refusedCalls = new Set<string>();
  readonly #options: LinkOptions;
  readonly #receivers = new Map<number, Receiver>();
  /** The request queue. The first entry is in progress. */
  readonly #orders: Order[] = [];
  #identity: Identity;
  #connectionCount = 0;
  /** The clock reading sent with the last request. */
  #clock: ServerClock | undefined = undefined;
  /** The time to which `boot` or `runUntil` has advanced the server's clock. */
  #earliestMicros = -Infinity;

  constructor(options: LinkOptions) {
    this.#options = options;
    this.#identity = options.identity;
    this.port = options.port;
  }

  get isListening(): boolean {
    return this.port === NO_PORT || this.ports.has(this.port) || this.udpPorts.has(this.port);
  }

  /** The monotonic time of the last request. */
  get nowMicros(): Micros {
    return this.#clock!.monotonicMicros;
  }

  /**
   * Starts or restarts the server. With `variesTime`, nodes that boot at the same instant see slightly different times,
   * as real machines do. This matters because many programs use the time as their random seed.
   */
  boot(seed: number, variesTime = false): void {
    if (variesTime) this.#earliestMicros = this.#options.readClock().monotonicMicros + (seed % BOOT_SPREAD_MICROS);
    this.exit = undefined;
    for (const each of [this.ports, this.udpPorts, this.#receivers]) each.clear();
    this.#receivers.set(STANDARD_STREAMS, this.#options.standardOutput ?? NULL_RECEIVER);
    this.#request({ operation: 'boot', argument: seed, bytes: encodeIdentity(this.#identity) });
  }

  /** Updates the server's `/etc/hosts` if an address has changed. */
  setAddresses(addresses: Identity['addresses']): void {
    const known = this.#identity.addresses;
    if (Object.keys(addresses).every((name) => addresses[name] === known[name])) return;
    this.#identity = { ...this.#identity, addresses };
    const hasBooted = this.#clock !== undefined;
    if (hasBooted) this.#request({ operation: 'set-hosts', bytes: encodeHosts(addresses) });
  }

  tick(): void {
    this.#request({ operation: 'tick' });
  }

  /** Lets the server go on after `ServerReply.heldThread`. */
  release(): void {
    this.#request({ operation: 'continue' });
  }

  /** Runs the server ahead of its node's clock until `isDone`. Returns false if that takes more than `maxMicros`. */
  runUntil(isDone: () => boolean, maxMicros: Micros): boolean {
    const endMicros = this.nowMicros + maxMicros;
    while (!isDone()) {
      if (this.wakeMicros === null || this.wakeMicros > endMicros) return false;
      this.#earliestMicros = Math.max(this.#earliestMicros, this.wakeMicros);
      this.tick();
    }
    return true;
  }

  /** Opens a connection and returns its number. By default, the peer is the node itself. */
  connect(receiver: Receiver, port = this.port, peer = this.#localPeer()): number {
    const connection = this.#connectionCount;
    this.#connectionCount += 1;
    this.#receivers.set(connection, receiver);
    this.#request({ operation: 'open', connection, bytes: encodeOpening(peer, port) });
    return connection;
  }

  /** Completes the server's pending `connect` call. */
  establish(connection: number): void {
    this.#request({ operation: 'connected', connection });
  }

  /** Sends bytes. The reply is delivered before this returns, unless the server sleeps or waits for room. */
  send(connection: number, bytes: string): void {
    this.#request({ operation: 'send', connection, bytes });
  }

  /** Makes room in a connection's send buffer. See `Receiver.onFilling`. */
  acknowledge(connection: number): void {
    this.#request({ operation: 'acknowledge', connection });
  }

  deliver(datagram: Datagram): void {
    this.#request({ operation: 'datagram', argument: datagram.port, bytes: encodeDatagram(datagram) });
  }

  /** Half-closes a connection, or refuses the server's pending `connect`. The server can still reply. */
  close(connection: number): void {
    this.#request({ operation: 'close', connection });
  }

  /** Breaks a connection, so that the server's next call on it fails. */
  reset(connection: number, code = 'ECONNRESET'): void {
    this.#request({ operation: 'close', connection, argument: LINUX_ERRNOS[code] ?? LINUX_ERRNOS['ECONNRESET'] });
  }

  /** Signals the process that serves `connection`, or the main process if it is omitted. */
  signal(name: NodeJS.Signals, connection?: number): void {
    this.#request({ operation: 'signal', connection, argument: os.constants.signals[name] });
  }

  /** Returns a copy of this link that sends its requests through `exchange`. Only `runUntil` advances its clock. */
  branch(exchange: Exchange): ServerLink {
    const clock = { ...this.#clock!, syncMicros: 0 };
    const link = new ServerLink({
      ...this.#options,
      exchange,
      readClock: () => clock,
      connectOut: () => NULL_RECEIVER,
    });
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

  /** Adds the current time to a request. Every field is always present, so that V8 sees a single object shape. */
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
    for (const { connection, ...timeouts } of reply.timeouts ?? [])
      this.#receivers.get(connection)?.onTimeouts?.(timeouts);
    for (const { connection, bytes, isClosed, isAborted = false } of outputs) {
      const receiver = this.#receivers.get(connection);
      if (bytes !== '') receiver?.onData(bytes, connection);
      if (isClosed && this.#receivers.delete(connection)) receiver!.onClose?.(isAborted);
    }
    for (const connection of reply.filling ?? []) {
      const receiver = this.#receivers.get(connection);
      if (receiver?.onFilling !== undefined) receiver.onFilling(connection);
      else if (receiver !== undefined) this.acknowledge(connection);
    }
  }

  #connectOut(connection: number, peer: Endpoint): Receiver {
    if (this.#options.connectOut !== undefined) return this.#options.connectOut(connection, peer);
    this.close(connection);
    return NULL_RECEIVER;
  }

  #localPeer(): Endpoint {
    return { address: '127.0.0.1', port: LOCAL_PORTS.first + (this.#connectionCount % LOCAL_PORTS.count) };
  }
}
