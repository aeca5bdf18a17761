/** A process's TCP stack: its connections and listening ports. */
import {
  IDLE_LIMITS,
  type IdleConnections,
  type Micros,
  type NodeId,
  type RuntimeProbe,
  type TimerId,
  type Typed,
} from '@barksim/sim-core';
import {
  otherSide,
  replyAddressOf,
  replyWithoutConnection,
  type Port,
  type Segment,
  type Side,
  type Syn,
} from './segment.ts';
import { TcpConnection, type ConnectionEvents, type Endpoints } from './tcp-connection.ts';

/** The start of the ephemeral port range. The ports picked from it vary between runs. */
export const FIRST_EPHEMERAL_PORT = 32_768;
const LAST_EPHEMERAL_PORT = 60_999;

export type ConnectionTimer = 'connect' | 'retransmit' | 'ack' | 'break' | 'keepalive' | 'call' | 'read';

/** A TCP timer, as it appears to the engine and in traces. */
export interface TcpTimer extends Typed {
  readonly type: 'tcp';
  readonly connection: string;
  readonly purpose: ConnectionTimer;
}

export interface TcpTimers {
  after(delay: Micros, timer: TcpTimer): TimerId;
  cancelTimer(id: TimerId): void;
}

interface Listener {
  /** Whether the listener only accepts connections from its own machine, as on `127.0.0.1`. */
  readonly isLocal: boolean;
  /** Listeners in different processes can share a port if their `sharedBy` is the same object. */
  readonly sharedBy: object | undefined;
  accept(connection: TcpConnection): void;
}

interface ConnectOptions {
  readonly localPort?: number | undefined;
  readonly isToLocalhost?: boolean;
}

/** The parts of a simulated process that its TCP stack uses. */
export interface TcpOwner {
  readonly nodeId: NodeId;
  readonly machine: { readonly guests: readonly { readonly tcp: TcpStack }[]; hasListened: boolean };
  readonly options: {
    readonly hostNames: readonly string[];
    readonly localhost?: ReadonlyMap<number, NodeId> | undefined;
  };
  readonly listener: { beforeEffect?(): void; onClosedLocalPort?(port: number): void; readDelayMicros?(): Micros };
  readonly clock: { readonly eventMicros: Micros };
  readonly jitter: { segmentBytes(): number };
  readonly probe: RuntimeProbe;
  /** Maximum number of unacknowledged bytes that the operating system accepts from the process. */
  readonly sendBufferBytes: number;
  randomUint32(): number;
  send(to: NodeId, segment: Segment): void;
  use<Result>(call: (timers: TcpTimers) => Result): Result;
  enter(body: () => void): void;
  note(text: () => string): void;
}

export class TcpStack {
  readonly owner: TcpOwner;
  /** The longest that any connection has been prepared to probe a silent peer. */
  longestProbingMicros: Micros = 0;
  /** The connections that were reset with data in flight, and the `Reset.sequence` of each. */
  readonly aborted = new Map<string, number>();
  /** The first `syn` of each connection that the kernel has accepted while the process is paused. */
  readonly #backlog = new Map<string, { readonly from: NodeId; readonly syn: Syn }>();
  readonly #listeners = new Map<Port, Listener>();
  readonly #connections = new Map<string, TcpConnection>();
  /** The peers of connections that sat idle for a long time and have since closed. */
  readonly #peersOfClosed = new Set<NodeId>();
  #lastPort: number;
  /** How a fault will break the next connection that sends data, if at all. */
  #nextBreak: 'close' | 'reset' | undefined = undefined;

  constructor(owner: TcpOwner) {
    this.owner = owner;
    this.#lastPort = FIRST_EPHEMERAL_PORT + (owner.randomUint32() % (LAST_EPHEMERAL_PORT - FIRST_EPHEMERAL_PORT));
  }

  /** Picks an ephemeral port that nothing is listening on. */
  choosePort(): number {
    do this.#lastPort = this.#lastPort >= LAST_EPHEMERAL_PORT ? FIRST_EPHEMERAL_PORT : this.#lastPort + 1;
    while (this.isListening(this.#lastPort) || this.#isReserved(this.#lastPort));
    return this.#lastPort;
  }

  /**
   * Whether a port is reserved. When nodes share `localhost`, a port number has to identify its node, so each of the N
   * nodes may only pick every Nth port.
   */
  #isReserved(port: number): boolean {
    const { nodeId, options } = this.owner;
    return (
      options.localhost !== undefined && (options.localhost.has(port) || port % options.hostNames.length !== nodeId)
    );
  }

  get listeningPorts(): Port[] {
    return [...this.#listeners.keys()];
  }

  /** The addresses that the process is listening on, such as `80` and `localhost:81`. */
  get listeningAddresses(): string[] {
    return [...this.#listeners].map(([port, { isLocal }]) => (isLocal ? `localhost:${port}` : String(port)));
  }

  get connections(): TcpConnection[] {
    return [...this.#connections.values()];
  }

  /** Whether the port is taken on this machine. Other processes don't count if they share it through `sharedBy`. */
  isListening(port: Port, sharedBy?: object): boolean {
    return this.owner.machine.guests.some(({ tcp }) => {
      const listener = tcp.#listeners.get(port);
      return listener !== undefined && (tcp === this || sharedBy === undefined || listener.sharedBy !== sharedBy);
    });
  }

  listen(port: Port, listener: Listener): void {
    this.#listeners.set(port, listener);
    this.owner.machine.hasListened = true;
  }

  stopListening(port: Port): void {
    this.#listeners.delete(port);
  }

  connect(peer: NodeId, port: Port, events: ConnectionEvents, options: ConnectOptions = {}): TcpConnection {
    const { localPort = this.choosePort(), isToLocalhost = false } = options;
    const id = this.owner.randomUint32();
    const connection = this.#open({ peer, id, side: 'client', localPort, remotePort: port, isToLocalhost });
    connection.events = events;
    connection.startConnecting();
    return connection;
  }

  #open(endpoints: Endpoints): TcpConnection {
    const connection = new TcpConnection(this, endpoints);
    this.#connections.set(connection.key, connection);
    return connection;
  }

  hasConnection(from: NodeId, segment: Segment): boolean {
    const key = keyOf(from, segment);
    return this.#connections.has(key) || this.#backlog.has(key);
  }

  /** Whether this process holds the other end of one of `peer`'s connections. */
  hasOtherEnd(peer: NodeId, id: number, side: Side): boolean {
    return this.#connections.has(`${peer} ${id} ${otherSide(side)}`);
  }

  receive(from: NodeId, segment: Segment): void {
    if (segment.type === 'syn') this.#backlog.delete(keyOf(from, segment));
    const connection = this.#connections.get(keyOf(from, segment));
    if (connection !== undefined) {
      connection.receive(segment);
    } else if (segment.type === 'syn' && this.accepts(from, segment.port)) {
      this.#accept(from, segment);
    } else {
      // Either nothing is listening, or the process has restarted or closed the connection.
      const reply = this.#resetFor(from, segment);
      if (reply !== undefined) this.owner.send(from, reply);
      if (segment.type !== 'syn' || typeof segment.port === 'string') return;
      if (from === this.owner.nodeId || segment.isToLocalhost) this.owner.listener.onClosedLocalPort?.(segment.port);
    }
  }

  /** Returns the reset for a segment without a connection. Only the answer to a challenge may overtake our data. */
  #resetFor(from: NodeId, segment: Segment): Segment | undefined {
    const reset = replyWithoutConnection(segment);
    const sequence = 'sequence' in segment ? this.aborted.get(keyOf(from, segment)) : undefined;
    return reset && sequence !== undefined ? { ...reset, sequence } : reset;
  }

  /** Returns the kernel's reply while the process is paused. It still accepts connections and answers keepalives. */
  replyDuringPause(from: NodeId, segment: Segment): Segment | undefined {
    if (segment.type === 'syn')
      return this.accepts(from, segment.port) ? this.#queueSyn(from, segment) : replyWithoutConnection(segment);
    if (segment.type !== 'ack' || segment.isProbe !== true) return undefined;
    const ack: Segment = { type: 'ack', ...replyAddressOf(segment), ack: 0 };
    return this.hasConnection(from, segment) ? ack : replyWithoutConnection(segment);
  }

  /** Returns the `syn-ack` for a paused process. All of a connection's `syn` segments get the same one. */
  #queueSyn(from: NodeId, syn: Syn): Segment {
    const key = keyOf(from, syn);
    const connection = this.#connections.get(key);
    if (connection !== undefined) return connection.synAck;
    return { type: 'syn-ack', ...replyAddressOf(this.#backlog.getOrInsert(key, { from, syn }).syn), ack: 0 };
  }

  /** Returns the resets for the connections that a stopped process can no longer accept. */
  takeBacklogResets(): (readonly [to: NodeId, reset: Segment])[] {
    const waiting = [...this.#backlog.values()];
    this.#backlog.clear();
    return waiting.map(({ from, syn }) => [from, { type: 'rst', ...replyAddressOf(syn), isRefused: false }]);
  }

  accepts(from: NodeId, port: Port): boolean {
    const listener = this.#listeners.get(port);
    if (listener === undefined) return false;
    return from === this.owner.nodeId || (!listener.isLocal && this.owner.probe.newConnections() !== 'refused');
  }

  #accept(peer: NodeId, syn: Syn): void {
    const { connection: id, port, clientPort, isToLocalhost = false } = syn;
    const connection = this.#open({ peer, id, side: 'server', localPort: port, remotePort: clientPort, isToLocalhost });
    connection.acceptConnection(syn.attempt);
    if (peer !== this.owner.nodeId && this.owner.probe.newConnections() === 'closed') connection.close();
    else this.owner.enter(() => this.#listeners.get(port)!.accept(connection));
  }

  onTimer({ connection, purpose }: TcpTimer): void {
    this.#connections.get(connection)?.onTimer(purpose);
  }

  breakNextTransfer(how: 'close' | 'reset'): void {
    this.#nextBreak = how;
  }

  /** Resets the connections that other machines have opened. */
  resetAccepted(): void {
    for (const connection of this.connections) {
      const { side, peer } = connection.endpoints;
      if (side === 'server' && peer !== this.owner.nodeId && !connection.isClosed) connection.breakBothEnds();
    }
  }

  /** The peer and idle time of each outgoing connection to another machine. */
  get idleTimes(): (readonly [NodeId, Micros])[] {
    const open = this.connections.flatMap(({ endpoints, middlebox }) =>
      middlebox === undefined ? [] : [[endpoints.peer, middlebox.idleMicros(this.nowMicros)] as const],
    );
    return [...open, ...[...this.#peersOfClosed].map((peer) => [peer, 0] as const)];
  }

  /** Drops connections to `peers` that have been idle for at least `idleMicros`. Returns whether there were any. */
  dropIdleConnections({ peers, idleMicros, resets }: IdleConnections): boolean {
    const idle = this.connections.filter(
      ({ endpoints, middlebox, isOpen }) =>
        isOpen && peers.includes(endpoints.peer) && (middlebox?.idleMicros(this.nowMicros) ?? -1) >= idleMicros,
    );
    for (const { middlebox } of idle) middlebox!.forget(resets ? 'reset' : 'drop');
    return idle.length > 0;
  }

  // Methods that `TcpConnection` calls.

  noteLoss(peer: NodeId, isOutgoing: boolean): void {
    const { hostNames } = this.owner.options;
    const what = isOutgoing
      ? `its data does not reach ${hostNames[peer]}`
      : `data from ${hostNames[peer]} does not arrive`;
    this.owner.note(() => `${what}, because the NAT has forgotten the connection`);
  }

  noteProbing(micros: Micros): void {
    this.longestProbingMicros = Math.max(this.longestProbingMicros, micros);
  }

  get nowMicros(): Micros {
    return this.owner.clock.eventMicros;
  }

  /** Returns where to cut off this segment, or undefined if no fault breaks its connection. */
  takeBreak(segmentBytes: number): { readonly length: number; readonly how: 'close' | 'reset' } | undefined {
    const how = this.#nextBreak;
    if (how === undefined) return undefined;
    this.#nextBreak = undefined;
    const length = this.owner.randomUint32() % segmentBytes;
    this.owner.note(() => `the connection breaks after ${length} of ${segmentBytes} bytes of a packet`);
    return { length, how };
  }

  adopt(connection: TcpConnection): void {
    this.#connections.set(connection.key, connection);
  }

  forget(connection: TcpConnection): void {
    this.#connections.delete(connection.key);
    if ((connection.middlebox?.longestIdleMicros ?? 0) >= IDLE_LIMITS.short)
      this.#peersOfClosed.add(connection.endpoints.peer);
  }
}

/** Returns the `TcpConnection.key` of the end that receives this segment. */
export function keyOf(from: NodeId, { connection, to }: Segment): string {
  return `${from} ${connection} ${to}`;
}
