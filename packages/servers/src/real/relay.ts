/** Passes bytes between the simulated clients of a node and its real server, and carries out the faults of databases. */
import type { Device } from '@barksim/processes';
import {
  databaseLoadOf,
  type DataSource,
  type DeviceHost,
  type IdVariant,
  type Tables,
} from '@barksim/services/internal';
import { SeededStreams, type Micros, type RandomStream } from '@barksim/sim-core';
import type { RelayInput, RelayOutput } from './relay-contract.ts';
import type { ServerReply, ServerRequest } from './scheduled-server.ts';
import { ServerLink, type Receiver, type ServerClock } from './server-link.ts';
import { ServerTape, type ServerSetup } from './server-tape.ts';

/** Sees the bytes of one connection. */
export interface Session extends Receiver {
  onInput(bytes: string): void;
}

/** The part of a relay that differs between the servers. */
export interface Protocol extends DataSource {
  /** A sync of the log takes up to this long. */
  readonly maxSyncMicros: Micros;
  /** The error that a new connection gets from a server without a free slot. */
  readonly refusal: string;
  /** Follows a connection of the node `client`. */
  openSession?(client: string): Session;
  /** Replaces commands of a client that would leave the simulation. */
  adaptInput?(bytes: string): string;
  terminateSession(connection: number, session?: Session): void;
  /** Runs after each input, and may use the link. Returns the monotonic time at which it must run again. */
  afterInput?(isTick: boolean): Micros | undefined;
  /** Returns the lines of the result. */
  query(link: ServerLink, text: string): string[];
}

/** `previous` is the protocol of the node's last life in this run. */
export type CreateProtocol<P extends Protocol> = (
  link: ServerLink,
  host: DeviceHost,
  previous: Protocol | undefined,
) => P;

/** The work of a real server, as the number of events that would take as long. */
const EVENTS_PER_BOOT = 200;
const EVENTS_PER_SESSION = 20;
const EVENTS_PER_INPUT = 2;

const lastProtocols = new WeakMap<ServerTape, Protocol>();

/** A connection of a client to the server. */
type Client = { readonly connection: number; readonly session: Session | undefined } | 'refused';

export class Relay<P extends Protocol = Protocol> implements Device<RelayInput, RelayOutput>, DataSource {
  readonly protocol: P;
  readonly #host: DeviceHost;
  readonly #tape: ServerTape;
  readonly #link: ServerLink;
  /** Those that have sent something. The probes of `waitFor` do not, and so cost no process. */
  readonly #clients = new Map<number, Client>();
  #sends: [number, string | null][] = [];
  #lastMicros: Micros = -1;
  readonly #bootSeed: number;
  readonly #syncRandom: RandomStream;
  /** Stays the same until a sync has used it. Other requests, such as the queries of checks, then change no sync. */
  #nextSyncMicros: Micros | undefined = undefined;

  constructor(host: DeviceHost, setup: ServerSetup, createProtocol: CreateProtocol<P>) {
    this.#host = host;
    this.#tape = host.probe.openTape((recorded, run) => new ServerTape(setup, host.name, recorded, run));
    this.#bootSeed = host.random.next() >>> 0;
    this.#syncRandom = new SeededStreams(String(this.#bootSeed)).stream('syncs');
    this.#link = new ServerLink(
      (request) => this.#exchange(request),
      () => this.#readClock(),
    );
    this.protocol = createProtocol(this.#link, host, lastProtocols.get(this.#tape));
    lastProtocols.set(this.#tape, this.protocol);
  }

  handle(input: RelayInput): RelayOutput {
    this.#host.probe.countWork(EVENTS_PER_INPUT);
    this.#carryOut(input);
    const link = this.#link;
    const wakeMicros = Math.min(
      this.protocol.afterInput?.(input.type === 'tick') ?? Infinity,
      link.wakeMicros ?? Infinity,
    );
    const delayMicros = wakeMicros === Infinity ? null : Math.max(1, wakeMicros - this.#host.monotonicMicros());
    return { sends: this.#sends.splice(0), delayMicros, hasExited: link.hasExited };
  }

  /** Queries the database as it is now, without any effect on the run. */
  query(text: string): string[] {
    return this.#tape.branch((exchange) => this.protocol.query(this.#link.branch(exchange), text));
  }

  readTables(variant: IdVariant): Tables | string {
    return this.protocol.readTables(variant);
  }

  shiftIds(variant: IdVariant): void {
    this.protocol.shiftIds?.(variant);
  }

  noteFailedRace(): void {
    this.protocol.noteFailedRace?.();
  }

  #carryOut(input: RelayInput): void {
    const link = this.#link;
    switch (input.type) {
      case 'boot':
        this.#host.probe.countWork(EVENTS_PER_BOOT);
        return link.boot(this.#bootSeed);
      case 'tick':
        if ((link.wakeMicros ?? Infinity) <= this.#host.monotonicMicros()) link.tick();
        return;
      case 'stop':
        // Both servers then end all sessions, and shut down cleanly.
        return link.signal('SIGINT');
      case 'terminate-sessions':
        for (const client of this.#clients.values()) {
          if (client === 'refused') continue;
          this.#host.probe.sometimes('effect/terminated-sessions');
          this.protocol.terminateSession(client.connection, client.session);
        }
        return;
      case 'data': {
        const client = this.#clients.get(input.client) ?? this.#connect(input.client, input.address);
        if (client === 'refused') return;
        client.session?.onInput(input.bytes);
        return link.send(client.connection, this.protocol.adaptInput?.(input.bytes) ?? input.bytes);
      }
      case 'close': {
        const client = this.#clients.get(input.client);
        this.#clients.delete(input.client);
        if (typeof client === 'object') link.close(client.connection);
      }
    }
  }

  #connect(number: number, address: string): Client {
    const name = this.#host.nameOf(address) ?? address;
    const client = databaseLoadOf(this.#host.probe).isFull ? this.#refuse(number, name) : this.#accept(number, name);
    this.#clients.set(number, client);
    return client;
  }

  #refuse(number: number, name: string): Client {
    this.#host.probe.sometimes('effect/too-many-connections');
    this.#host.probe.note(`refuses a session of ${name}: too many connections`);
    this.#sends.push([number, this.protocol.refusal], [number, null]);
    return 'refused';
  }

  #accept(number: number, name: string): Client {
    this.#host.probe.countWork(EVENTS_PER_SESSION);
    const session = this.protocol.openSession?.(name);
    const connection = this.#link.connect({
      onData: (bytes) => {
        session?.onData(bytes);
        this.#sends.push([number, bytes]);
      },
      onClose: () => {
        session?.onClose();
        this.#sends.push([number, null]);
      },
    });
    return { connection, session };
  }

  #exchange(request: ServerRequest): ServerReply {
    const reply = this.#tape.exchange(request);
    if (!reply.hasSynced || request.operation === 'boot') return reply;
    this.#nextSyncMicros = undefined;
    if (databaseLoadOf(this.#host.probe).extraCommitMicros > 0) this.#host.probe.sometimes('effect/slow-commits');
    return reply;
  }

  /** Each reading is later than the one before, as for simulated processes. */
  #readClock(): ServerClock {
    const host = this.#host;
    const nowMicros = host.monotonicMicros();
    this.#lastMicros = Math.max(nowMicros, this.#lastMicros + 1);
    this.#nextSyncMicros ??= this.#syncRandom.int(1, this.protocol.maxSyncMicros);
    return {
      monotonicMicros: this.#lastMicros,
      wallMicros: host.wallMicros() + this.#lastMicros - nowMicros,
      syncMicros: this.#nextSyncMicros + databaseLoadOf(host.probe).extraCommitMicros,
    };
  }
}
