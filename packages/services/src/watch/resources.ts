/** Tracks a process's files, sockets and intervals: which line opened them, and when they were last used. */
import {
  identifyCaller,
  placeInStack,
  type OpenFileListener,
  type TcpConnection,
  type Timeout,
  type WriteQueue,
} from '@barksim/processes';
import { SECOND, type Micros, type Shortcuts, type SourcePlace } from '@barksim/sim-core';
import { isUpgradeResponse } from '@barksim/wire';
import type { IncomingRequest } from './incoming-requests.ts';
import type { OutgoingCalls } from './outgoing-calls.ts';
import type { WatchedProcess } from './watched-process.ts';

/** A resource counts as idle once it has been unused for this long. */
export const IDLE: Micros = SECOND;

/** `socket` is an outgoing connection, and `accepted socket` is an incoming one. */
export type ResourceKind = 'file' | 'socket' | 'accepted socket' | 'interval';

/**
 * A call site and the files, sockets or intervals that it opened. A line that connects to several servers has one
 * `Site` per server.
 */
export class Site {
  readonly kind: ResourceKind;
  /** The server's node id and port, such as `2:5432`. Empty except for outgoing connections. */
  readonly server: string;
  /** The resources that are still open, oldest first. */
  readonly open = new Set<Resource>();
  /** The resources that the program closed cleanly. */
  readonly closed: ClosedResource[] = [];
  readonly #source: SourcePlace | undefined;
  readonly #shortcuts: Shortcuts;

  constructor(kind: ResourceKind, stack: string, server: string, shortcuts: Shortcuts) {
    this.kind = kind;
    this.server = server;
    this.#source = placeInStack(stack);
    this.#shortcuts = shortcuts;
  }

  get source(): SourcePlace | undefined {
    this.requireStack();
    return this.#source;
  }

  /** The source location as a string, such as `src/server.ts:12`. */
  get place(): string | undefined {
    return this.source && `${this.source.file}:${this.source.line}`;
  }

  /**
   * Call this before assuming that this site's resources were all opened by the same line. If the run has been skipping
   * stack traces, it can't tell call sites apart, so it's repeated with stack traces enabled.
   */
  requireStack(): void {
    this.#shortcuts.need(this.kind === 'accepted socket' ? 'socket-stack' : `${this.kind}-stack`);
  }
}

export interface ClosedResource extends Pick<Resource, 'openedMicros' | 'requestMicros'> {
  /** When the resource was closed: by the request that opened it, while the process was idle, or at any other time. */
  readonly closing: 'with its request' | 'when idle' | 'otherwise';
  /** The kinds of calls made on the connection. Only set for outgoing connections. */
  readonly callKinds: ReadonlySet<string> | undefined;
}

/** Tracks writes made to a socket after it asked the writer to wait for `drain`. */
export interface Backlog {
  readonly sinceMicros: Micros;
  readonly place: string | undefined;
  readonly socket: WriteQueue;
  lastMicros: Micros;
}

export interface Resource {
  readonly site: Site;
  /** The path of a file, the peer of a socket, or the delay of an interval. */
  readonly target: string;
  readonly openedMicros: Micros;
  /** The arrival time of the newest request that was in progress when the resource was opened. */
  readonly requestMicros: Micros | undefined;
  usedMicros: Micros;

  // The remaining fields only apply to sockets.
  connection?: TcpConnection;
  /** The calls made on this socket. Only set for outgoing connections. */
  calls?: OutgoingCalls;
  /** The incoming request that this socket last carried, or that led to its last call. */
  request?: IncomingRequest | undefined;
  /** When data received on this connection last caused the process to finish a successful HTTP response. */
  answeredMicros?: Micros;
  backlog?: Backlog | undefined;
  /** Whether the process has sent data since it last received some. */
  awaitsReply?: boolean;
  /** Whether the peer has closed or reset the connection. */
  hasPeerEnded?: boolean;
  /** Whether the connection has carried a complete HTTP response. */
  hasAnswered?: boolean;
  isWebSocket?: boolean;
}

export class Resources {
  readonly #watched: WatchedProcess;
  readonly #sites = new Map<string, Site>();
  readonly #open = new Set<Resource>();
  readonly #intervals = new WeakMap<Timeout, Resource>();
  #lastInput: { readonly connection: Resource; readonly atMicros: Micros } | undefined = undefined;

  constructor(watched: WatchedProcess) {
    this.#watched = watched;
  }

  get #nowMicros(): Micros {
    return this.#watched.clock.eventMicros;
  }

  get sites(): Site[] {
    return [...this.#sites.values()];
  }

  /** The connection that caused the current event. */
  get activeConnection(): Resource | undefined {
    return this.#lastInput?.atMicros === this.#nowMicros ? this.#lastInput.connection : undefined;
  }

  /** Returns the open resources, oldest first. */
  list(...kinds: readonly ResourceKind[]): Resource[] {
    return [...this.#open].filter(({ site }) => kinds.includes(site.kind));
  }

  siteOf(kind: ResourceKind, stack: string, server = ''): Site {
    const key = `${kind} ${server} ${identifyCaller(stack)}`;
    if (!this.#sites.has(key)) this.#sites.set(key, new Site(kind, stack, server, this.#watched.guest.probe.shortcuts));
    return this.#sites.get(key)!;
  }

  open(site: Site, target: string): Resource {
    const now = this.#nowMicros;
    const request = site.kind === 'accepted socket' ? undefined : this.#watched.requests.open.at(-1);
    const resource = { site, target, openedMicros: now, usedMicros: now, requestMicros: request?.receivedMicros };
    site.open.add(resource);
    this.#open.add(resource);
    return resource;
  }

  openInterval(timer: Timeout, stack: string): void {
    this.#intervals.set(timer, this.open(this.siteOf('interval', stack), `${timer.delayMicros / 1_000} ms`));
  }

  /** Returns an interval's resource. Returns undefined for timeouts and for Node's internal intervals. */
  findInterval(timer: Timeout): Resource | undefined {
    return timer.isInterval ? this.#intervals.get(timer) : undefined;
  }

  openFile(path: string, stack: string): OpenFileListener {
    const file = this.open(this.siteOf('file', stack), path);
    return {
      onUse: () => void (file.usedMicros = this.#nowMicros),
      onClose: () => this.close(file),
      onReplaced: () => this.#forget(file),
    };
  }

  /** Call this before the process is notified that a connection has opened, or that data has arrived on it. */
  noteInput(connection: Resource): void {
    connection.usedMicros = this.#nowMicros;
    connection.awaitsReply = false;
    this.#lastInput = { connection, atMicros: this.#nowMicros };
  }

  noteOutput(connection: Resource, bytes: string): void {
    connection.usedMicros = this.#nowMicros;
    connection.awaitsReply = true;
    if (connection.site.kind !== 'socket') connection.isWebSocket ||= isUpgradeResponse(bytes);
  }

  close(resource: Resource | undefined): void {
    if (resource === undefined || !this.#forget(resource)) return;
    const { site, openedMicros, requestMicros, hasPeerEnded, connection, calls } = resource;
    const hasFailed = hasPeerEnded === true && connection?.hasEnded === false;
    if (hasFailed || connection?.isOpen === false || site.kind === 'accepted socket') return;
    site.closed.push({ openedMicros, requestMicros, closing: this.#closingOf(resource), callKinds: calls?.kinds });
  }

  /** Stops tracking a resource. Returns false if it was already closed. */
  #forget(resource: Resource): boolean {
    resource.site.open.delete(resource);
    return this.#open.delete(resource);
  }

  #closingOf({ requestMicros }: Resource): ClosedResource['closing'] {
    const { open, lastReceivedMicros, lastEndedMicros } = this.#watched.requests;
    const isQuiet = open.length === 0 && this.#nowMicros - lastEndedMicros >= IDLE;
    if (isQuiet) return 'when idle';
    const isOwn =
      lastReceivedMicros === requestMicros || open.some(({ receivedMicros }) => receivedMicros === requestMicros);
    return isOwn ? 'with its request' : 'otherwise';
  }
}
