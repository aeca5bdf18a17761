/** Passes bytes between a node's simulated sockets and its real server, and applies database faults. */
import type { Device } from '@barksim/processes';
import {
  databaseLoadOf,
  type DataSource,
  type DeviceHost,
  type IdVariant,
  type Tables,
} from '@barksim/services/internal';
import { MILLISECOND, SECOND, SeededStreams, type Micros, type RandomStream } from '@barksim/sim-core';
import type { ServerSetup } from '../supervised/launch.ts';
import { reportLostFiles } from '../supervised/lost-files.ts';
import type { Endpoint, RelayAction, RelayInput } from '../supervised/relay-contract.ts';
import { withDiskFaults } from '../supervised/server-disk.ts';
import { onlyLoopback, startFailureOf } from '../supervised/server-error.ts';
import { ServerLink, type Receiver } from '../supervised/server-link.ts';
import { SupervisedRecording } from '../supervised/server-recording.ts';
import type { ServerClock, ServerExit, ServerReply, ServerRequest } from '../supervised/supervisor-messages.ts';
import { JoinAttempts } from './join-attempts.ts';
import type { CreateProtocol, Protocol, Session } from './protocol.ts';
import { MomentLog } from './server-moments.ts';
import { withThreadFaults } from './thread-faults.ts';

/** The cost of real server operations, as the number of simulation events that would take the same time. */
export const EVENTS_PER_BOOT = 200;
const EVENTS_PER_SESSION = 20;
const EVENTS_PER_INPUT = 2;

/** A server's timers may fire late by at most 1/8 of the time since its last input. See `Protocol.timerSlackMicros`. */
const SILENCE_PER_SLACK = 8;

/** If a server only listens on 127.0.0.1, we wait this long for it to bind a public address, then report an error. */
const NEXT_ADDRESS_MICROS: Micros = 2 * SECOND;

const lastRelays = new WeakMap<SupervisedRecording, Relay>();

/** A simulated socket, paired with one of the server's connections. */
interface Socket {
  readonly connection: number;
  /** Whether the socket was accepted on the client-facing port. */
  readonly isClient: boolean;
  readonly session?: Session | undefined;
}

export class Relay implements Device<RelayInput, RelayAction[]>, DataSource {
  readonly protocol: Protocol;
  readonly moments = new MomentLog();
  readonly #host: DeviceHost;
  readonly #port: number;
  readonly #recording: SupervisedRecording;
  readonly #link: ServerLink;
  /** Whether this is the node's first boot, not counting boots in which it exited because its peers weren't up. */
  readonly #isFirstBoot: boolean;
  /** Whether the server listened on the main port during an earlier boot. */
  readonly #hasListenedBefore: boolean;
  readonly #sockets = new Map<number, Socket>();
  readonly #closedSockets = new Set<number>();
  /** Clients that haven't been passed to the server yet. See `Protocol.waitsForClient`. */
  readonly #silentClients = new Map<number, Endpoint>();
  readonly #openPorts = new Set<number>();
  readonly #actions: RelayAction[] = [];
  readonly #joins: JoinAttempts;
  #hasFailedToJoin = false;
  /** The scheduled boot time, while a delayed start is pending. */
  #bootMicros: Micros | undefined = undefined;
  #outboundCount = 0;
  /** If the server only listens on 127.0.0.1, the time by which it must make its main port reachable by other nodes. */
  #loopbackEndMicros: Micros = Infinity;
  #isReady = false;
  /** Whether `shiftIds` is running. Disk syncs are instant meanwhile, so that it ends before the workload starts. */
  #isShiftingIds = false;
  /** Whether the current input has started a sync that `slow-commits` delays. */
  #hasSlowSync = false;
  #isStopping = false;
  #hasExited = false;
  #hasPrinted = false;
  /**
   * How far the server's clocks are set back while it boots, as if it had started before its node. See
   * `Protocol.headStartMicros`.
   */
  #lagMicros: Micros = 0;
  #lastMicros: Micros = -Infinity;
  /** When the last input other than a timer arrived, or when the boot finished. */
  #lastInputMicros: Micros = 0;
  readonly #bootSeed: number;
  readonly #syncRandom: RandomStream;
  /**
   * The random duration of the next disk sync. It is redrawn after each sync rather than for each request, so that a
   * check's queries don't consume random numbers and change later sync times.
   */
  #nextSyncMicros: Micros | undefined = undefined;

  /** `port` is the main port, which clients connect to. */
  constructor(host: DeviceHost, setup: ServerSetup, port: number, createProtocol: CreateProtocol) {
    this.#host = host;
    this.#port = port;
    this.#recording = SupervisedRecording.open(host.probe, setup, host.place);
    const disk = withDiskFaults((request) => this.#askServer(request), host.probe);
    this.#bootSeed = host.random.next() >>> 0;
    const streams = new SeededStreams(String(this.#bootSeed));
    this.#syncRandom = streams.stream('syncs');
    const exchange = withThreadFaults(disk, host.probe, streams.stream('batches'));
    this.#link = new ServerLink({
      exchange: (request) => this.#onReply(request, exchange(request)),
      readClock: () => this.#readClock(),
      connectOut: (connection, peer) => this.#connectOut(connection, peer),
      identity: { name: host.name, addresses: host.listAddresses() },
      port,
    });
    const previous = lastRelays.get(this.#recording);
    const isRejoining = previous !== undefined && previous.#hasFailedToJoin;
    this.#joins = isRejoining ? previous.#joins : new JoinAttempts();
    this.#isFirstBoot = previous === undefined || isRejoining;
    this.#hasListenedBefore = previous !== undefined && previous.missingPort === undefined;
    this.protocol = createProtocol(this.#link, host, previous?.protocol, this.#recording.run);
    const { startDelayMicros = 0 } = this.protocol;
    if (previous !== undefined) this.#bootMicros = previous.#bootMicros;
    else if (startDelayMicros > 0) this.#bootMicros = host.monotonicMicros() + startDelayMicros;
    lastRelays.set(this.#recording, this);
  }

  /** The configured client port, if the server has never listened on it in this run. */
  get missingPort(): number | undefined {
    const isListening = this.#link.isListening && !this.#hasFailedToJoin;
    return this.#hasListenedBefore || isListening ? undefined : this.#port;
  }

  handle(input: RelayInput): RelayAction[] {
    if (this.#hasExited) return [];
    if (this.#bootMicros !== undefined) return this.#waitForBoot(input, this.#bootMicros);
    this.#host.probe.countWork(EVENTS_PER_INPUT);
    if (input.type !== 'tick' || !this.#isReady) this.#endSilence();
    this.#dispatch(input);
    this.#checkLoopback();
    const isReady = this.#checkReady();
    const protocolMicros = isReady ? this.protocol.afterInput?.(input.type === 'tick') : undefined;
    this.#countSlowCommit();
    this.#openNewPorts();
    const { exit } = this.#link;
    if (exit === undefined) this.#tickAt(Math.min(protocolMicros ?? Infinity, this.#nextTickMicros()));
    else this.#exit(exit);
    return this.#actions.splice(0);
  }

  /** Queries the server as it is now, without any effect on the run. */
  query(text: string): string[] {
    return this.#recording.branch((exchange) => this.protocol.query!(this.#link.branch(exchange), text));
  }

  readTables(variant: IdVariant): Tables | string {
    return this.protocol.readTables?.(variant) ?? {};
  }

  readExpiring(): Tables | string {
    return this.protocol.readExpiring?.() ?? {};
  }

  shiftIds(variant: IdVariant): void {
    this.#isShiftingIds = true;
    this.protocol.shiftIds?.(variant);
    this.#isShiftingIds = false;
  }

  noteFailedRace(): void {
    this.protocol.noteFailedRace?.();
  }

  isFailingOver(): boolean {
    return this.protocol.isFailingOver?.() ?? false;
  }

  #dispatch(input: RelayInput): void {
    const link = this.#link;
    switch (input.type) {
      case 'boot':
        return this.#boot();
      case 'tick':
        return this.#tickIfDue();
      case 'stop':
        this.#isStopping = true;
        return link.signal(this.protocol.stopSignal ?? 'SIGTERM');
      case 'terminate-sessions':
        return this.#terminateSessions();
      case 'accept':
        return this.#accept(input.socket, input.port, input.peer);
      case 'connected':
        return this.#establish(input.socket);
      case 'datagram':
        return link.deliver(input);
      case 'data':
        return this.#passBytes(input.socket, input.bytes);
      case 'end':
      case 'reset':
        return this.#endInput(input.socket, input.type === 'reset');
      case 'close':
        return this.#close(input.socket);
    }
  }

  #boot(): void {
    this.#host.probe.countWork(EVENTS_PER_BOOT);
    this.#lagMicros = this.#isFirstBoot ? (this.protocol.headStartMicros ?? 0) : 0;
    this.#joins.noteBoot();
    this.#link.boot(this.#bootSeed, this.protocol.variesBootTime);
    this.#link.runUntil(() => this.#checkReady(), this.#lagMicros);
    this.#lagMicros = 0;
  }

  #checkLoopback(): void {
    if (this.#loopbackEndMicros === Infinity || this.#link.isListening || !this.#host.probe.isUndisturbed()) return;
    const { wakeMicros, exit } = this.#link;
    if (exit === undefined && (wakeMicros ?? Infinity) > this.#loopbackEndMicros)
      throw onlyLoopback(this.#serverName, this.#port);
  }

  #checkReady(): boolean {
    this.#isReady ||= this.#link.isListening && this.#link.exit === undefined && (this.protocol.isReady?.() ?? true);
    return this.#isReady;
  }

  /**
   * Opens a simulated port for each port that the server listens on. The client port stays closed until the server is
   * ready, but the others open immediately, since members may need them to form a cluster.
   */
  #openNewPorts(): void {
    for (const port of this.#link.ports) {
      if (this.#openPorts.has(port) || (port === this.#port && !this.#isReady)) continue;
      this.#openPorts.add(port);
      this.#actions.push({ type: 'listen', port });
    }
  }

  #countSlowCommit(): void {
    if (this.#hasSlowSync && this.protocol.isServing?.() !== false) this.#host.probe.sometimes('effect/slow-commits');
    this.#hasSlowSync = false;
  }

  #tickIfDue(): void {
    if ((this.#link.wakeMicros ?? Infinity) <= this.#host.monotonicMicros()) this.#link.tick();
  }

  /** Fires overdue timers, so that the server is up to date when it handles an input. */
  #endSilence(): void {
    this.#lastInputMicros = this.#host.monotonicMicros();
    if (this.protocol.timerSlackMicros !== undefined) this.#tickIfDue();
  }

  #nextTickMicros(): Micros {
    const nowMicros = this.#host.monotonicMicros();
    const shareMicros = Math.floor((nowMicros - this.#lastInputMicros) / SILENCE_PER_SLACK);
    const slackMicros = this.#isStopping ? 0 : Math.min(shareMicros, this.protocol.timerSlackMicros ?? 0);
    return Math.max(this.#link.wakeMicros ?? Infinity, nowMicros + slackMicros);
  }

  #tickAt(micros: Micros): void {
    if (micros === Infinity) return;
    this.#actions.push({ type: 'tick', delayMicros: Math.max(1, micros - this.#host.monotonicMicros()) });
  }

  #waitForBoot(input: RelayInput, bootMicros: Micros): RelayAction[] {
    if (input.type === 'stop') return [{ type: 'exit', code: 0 }];
    const delayMicros = bootMicros - this.#host.monotonicMicros();
    if (delayMicros > 0) return [{ type: 'tick', delayMicros }];
    this.#bootMicros = undefined;
    return this.handle({ type: 'boot' });
  }

  #noteFailedJoin({ code, log }: ServerExit): void {
    const subject = `exits with code ${code} while its peers start, and is started again`;
    const seen = `it last logged "${log.split('\n').at(-1)}". This is harmless if its peers just weren't ready`;
    this.#host.probe.note(subject);
    if (!this.#joins.wasRefused)
      this.#host.report({ rule: 'process/no-crash', subject, expected: 'a member starts', seen, isWarning: true });
    this.#hasFailedToJoin = true;
    this.#host.expectExit();
  }

  /** Lets the node exit and restart like any process, but throws if the exit suggests a configuration error. */
  #exit(exit: ServerExit): void {
    const isUndisturbed = this.#host.probe.isUndisturbed();
    const mayJoin = this.protocol.retriesJoin === true && (isUndisturbed || (this.#isFirstBoot && !this.#isReady));
    if (mayJoin && this.#joins.excuseExit(exit.code, this.#isReady)) this.#noteFailedJoin(exit);
    else if (!this.#isReady && isUndisturbed) throw startFailureOf(this.#serverName, exit, this.#link.refusedCalls);
    this.#hasExited = true;
    if (exit.code !== 0 && !this.#hasPrinted) this.#print(exit.log);
    this.#actions.push({ type: 'exit', code: exit.code });
  }

  get #serverName(): string {
    return `${this.#host.name}: ${this.#recording.serverName}`;
  }

  /** Prints each line separately, because reports only keep the beginning of each write. */
  #print(lines: string): void {
    this.#hasPrinted = true;
    for (const line of lines.match(/.+/g) ?? []) {
      if (this.protocol.takesLine?.(line) === true) continue;
      const text = line.replaceAll('\t', '  ');
      this.moments.noteLine(text);
      this.#actions.push({ type: 'print', text });
    }
  }

  #terminateSessions(): void {
    for (const { connection, isClient, session } of this.#sockets.values()) {
      if (!isClient) continue;
      this.#host.probe.sometimes('effect/terminated-sessions');
      if (session?.terminate === undefined) this.#link.close(connection);
      else session.terminate(connection);
    }
  }

  #accept(socket: number, port: number, peer: Endpoint): void {
    if (port !== this.#port) {
      const connection = this.#link.connect(this.#receiverOf(socket), port, peer);
      this.#sockets.set(socket, { connection, isClient: false });
    } else if (this.protocol.waitsForClient === true) {
      this.#silentClients.set(socket, peer);
    } else {
      this.#openSession(socket, peer);
    }
  }

  #openSession(socket: number, peer: Endpoint): void {
    const name = this.#host.nameOf(peer.address) ?? peer.address;
    if (databaseLoadOf(this.#host.probe).isFull) return this.#refuse(socket, name);
    this.#host.probe.countWork(EVENTS_PER_SESSION);
    const session = this.protocol.openSession?.(name);
    const connection = this.#link.connect(this.#receiverOf(socket, session), this.#port, peer);
    this.#sockets.set(socket, { connection, isClient: true, session });
  }

  #refuse(socket: number, name: string): void {
    this.#host.probe.sometimes('effect/too-many-connections');
    this.#host.probe.note(`refuses a session from ${name}: too many connections`);
    const { refusal } = this.protocol;
    if (refusal !== undefined) this.#actions.push({ type: 'send', socket, bytes: refusal });
    this.#actions.push({ type: 'close', socket });
  }

  #connectOut(connection: number, peer: Endpoint): Receiver {
    this.#outboundCount += 1;
    const socket = -this.#outboundCount;
    this.#sockets.set(socket, { connection, isClient: false });
    this.#joins.noteConnecting(socket);
    this.#actions.push({ type: 'connect', socket, peer });
    return this.#receiverOf(socket);
  }

  #establish(socket: number): void {
    const known = this.#sockets.get(socket);
    this.#joins.noteResult(socket, 'connected');
    if (known !== undefined) this.#link.establish(known.connection);
  }

  #receiverOf(socket: number, session?: Session): Receiver {
    return {
      onData: (bytes, connection) => {
        // This is the only way for a program that never reads to learn that its peer is gone.
        if (this.#closedSockets.delete(socket)) this.#link.reset(connection);
        this.moments.noteOutput(this.#sockets.get(socket)?.isClient === true, bytes);
        session?.fromServer?.(bytes);
        this.#actions.push({ type: 'send', socket, bytes: session?.adaptOutput?.(bytes) ?? bytes });
      },
      onClose: () => {
        session?.onClose?.();
        this.#actions.push({ type: 'close', socket });
      },
    };
  }

  #passBytes(socket: number, bytes: string): void {
    const peer = this.#silentClients.get(socket);
    if (this.#silentClients.delete(socket)) this.#openSession(socket, peer!);
    const known = this.#sockets.get(socket);
    if (known === undefined) return;
    if (known.isClient) this.#joins.noteClient();
    known.session?.fromClient?.(bytes);
    this.#link.send(known.connection, known.session?.adaptInput?.(bytes) ?? bytes);
  }

  #endInput(socket: number, isReset: boolean): void {
    const known = this.#sockets.get(socket);
    if (known === undefined) return;
    this.#joins.noteResult(socket, 'refused');
    if (isReset) this.#link.reset(known.connection);
    else this.#link.close(known.connection);
  }

  #close(socket: number): void {
    this.#closedSockets.add(socket);
    this.#silentClients.delete(socket);
    this.#endInput(socket, false);
    this.#sockets.delete(socket);
  }

  #onReply(request: ServerRequest, reply: ServerReply): ServerReply {
    const { probe } = this.#host;
    if (reply.printed !== undefined) this.#print(reply.printed);
    for (const lines of [reply.printed, reply.reported])
      lines?.match(/.+/g)?.forEach((line) => this.protocol.onLine?.(line));
    for (const [socket, { connection }] of reply.resets ? this.#sockets : [])
      if (connection === request.connection) this.#actions.push({ type: 'reset', socket });
    for (const port of reply.receives ?? []) this.#actions.push({ type: 'receive', port });
    for (const datagram of reply.datagrams ?? []) {
      this.moments.noteOutput(datagram.port === this.#port, datagram.bytes);
      this.#actions.push({ ...datagram, type: 'datagram' });
    }
    if (reply.listensLocally?.includes(this.#port) === true)
      this.#loopbackEndMicros = request.monotonicMicros + NEXT_ADDRESS_MICROS;
    for (const name of reply.refusedCalls ?? []) this.#warnOfRefusal(name);
    if (reply.lostFiles !== undefined) reportLostFiles(this.#host, reply.lostFiles);
    if (reply.hasSynced !== true || !this.#isReady) return reply;
    this.#nextSyncMicros = undefined;
    this.#hasSlowSync ||= databaseLoadOf(probe).extraCommitMicros > 0;
    return reply;
  }

  /** Sends a request to the real server. Thread and disk faults have already been applied to the request. */
  #askServer(request: ServerRequest): ServerReply {
    const reply = this.#recording.exchange(request);
    this.moments.noteRequest(request.monotonicMicros, reply.hasSynced && request.syncMicros);
    return reply;
  }

  #warnOfRefusal(call: string): void {
    const subject = `makes a system call that barksim refuses: ${call}`;
    this.#host.probe.note(subject);
    this.#host.report({
      rule: 'process/no-refused-call',
      subject,
      expected: 'a real server needs only the system calls that barksim supports',
      seen:
        `the call fails, so ${this.#host.name} may not behave as it would on a real machine. ` +
        'Look for a setting that avoids it',
      isWarning: true,
    });
  }

  /** Reads the server's clocks. As in simulated processes, readings are strictly increasing. */
  #readClock(): ServerClock {
    const host = this.#host;
    const nowMicros = host.monotonicMicros();
    this.#lastMicros = Math.max(nowMicros - this.#lagMicros, this.#lastMicros + 1);
    this.#nextSyncMicros ??= this.#syncRandom.int(1, this.protocol.maxSyncMicros ?? MILLISECOND);
    return {
      monotonicMicros: this.#lastMicros,
      wallMicros: host.wallMicros() + this.#lastMicros - nowMicros,
      syncMicros:
        this.#isReady && !this.#isShiftingIds ? this.#nextSyncMicros + databaseLoadOf(host.probe).extraCommitMicros : 0,
    };
  }
}
