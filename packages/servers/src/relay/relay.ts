/**
 * Connects a simulated node to its real server for one boot. The relay routes the node's inputs and the server's
 * replies to five parts, which handle startup, time, sockets, file operations and the log.
 */
import type { Device } from '@barksim/processes';
import type { DataSource, DeviceHost, IdVariant, Tables } from '@barksim/services/internal';
import { SeededStreams, type Micros } from '@barksim/sim-core';
import type { ServerSetup } from '../supervised/launch.ts';
import type { RelayAction, RelayInput } from '../supervised/relay-contract.ts';
import { attachFiles, withSyncRules } from '../supervised/server-disk.ts';
import { ServerLink, type Exchange } from '../supervised/server-link.ts';
import { SupervisedRecording } from '../supervised/server-recording.ts';
import type { ServerExit, ServerReply, ServerRequest } from '../supervised/supervisor-messages.ts';
import { FileCallHistory } from './file-call-history.ts';
import type { CreateProtocol, Protocol } from './protocol.ts';
import { EVENTS_PER_INPUT, type RelayedServer } from './relayed-server.ts';
import { ServerFileCalls } from './server-file-calls.ts';
import { ServerLog } from './server-log.ts';
import { MomentLog } from './server-moments.ts';
import { ServerSockets } from './server-sockets.ts';
import { ServerStartup } from './server-startup.ts';
import { ServerTime } from './server-time.ts';
import { withThreadFaults } from './thread-faults.ts';

const lastRelays = new WeakMap<SupervisedRecording, Relay>();

export class Relay implements Device<RelayInput, RelayAction[]>, DataSource {
  readonly protocol: Protocol;
  readonly moments = new MomentLog();
  readonly #host: DeviceHost;
  readonly #recording: SupervisedRecording;
  readonly #link: ServerLink;
  readonly #actions: RelayAction[] = [];
  readonly #startup: ServerStartup;
  readonly #time: ServerTime;
  readonly #sockets: ServerSockets;
  readonly #log: ServerLog;
  readonly #fileCalls: ServerFileCalls;
  readonly #bootSeed: number;
  /** Whether `shiftIds` is running. Disk syncs are instant meanwhile, so that it ends before the workload starts. */
  #isShiftingIds = false;
  #hasExited = false;

  /** `port` is the main port, which clients connect to. */
  constructor(host: DeviceHost, setup: ServerSetup, port: number, createProtocol: CreateProtocol) {
    this.#host = host;
    this.#recording = SupervisedRecording.open(host.probe, setup, host.place);
    const history = new FileCallHistory();
    const askServer: Exchange = (request) => this.#askServer(request);
    const disk = attachFiles(askServer, host.probe, { saveTo: this.#recording.saveFiles, history });
    this.#fileCalls = new ServerFileCalls(this.#recording.exchange, host, disk, history);
    this.#bootSeed = host.random.next() >>> 0;
    const streams = new SeededStreams(String(this.#bootSeed));
    const exchange = withThreadFaults(
      withSyncRules(askServer, disk, host.probe),
      host.probe,
      streams.stream('batches'),
    );
    this.#link = new ServerLink({
      exchange: (request) => this.#onReply(request, exchange(request)),
      readClock: () => this.#time.readClock(this.#startup.hasInstantSyncs || this.#isShiftingIds),
      connectOut: (connection, peer) => this.#sockets.connectOut(connection, peer),
      identity: { name: host.name, addresses: host.listAddresses() },
      port,
    });
    const previous = lastRelays.get(this.#recording);
    this.protocol = createProtocol(this.#link, host, previous?.protocol, this.#recording.run);
    const server: RelayedServer = {
      describe: () => `${host.name}: ${this.#recording.serverName}`,
      port,
      host,
      link: this.#link,
      protocol: this.protocol,
      moments: this.moments,
      actions: this.#actions,
    };
    this.#startup = new ServerStartup(server, previous && previous.#startup);
    this.#time = new ServerTime(server, streams.stream('syncs'));
    this.#sockets = new ServerSockets(server, this.#startup.joins);
    this.#log = new ServerLog(server);
    lastRelays.set(this.#recording, this);
  }

  get missingPort(): number | undefined {
    return this.#startup.missingPort;
  }

  handle(input: RelayInput): RelayAction[] {
    if (this.#hasExited) return [];
    if (this.#startup.bootMicros !== undefined) return this.#waitForBoot(input, this.#startup.bootMicros);
    this.#host.probe.countWork(EVENTS_PER_INPUT);
    this.#link.setAddresses(this.#host.listAddresses());
    if (input.type !== 'tick' || !this.#startup.isReady) this.#time.endSilence();
    this.#dispatch(input);
    this.#startup.checkLoopback();
    const isReady = this.#startup.checkReady();
    const protocolMicros = isReady ? this.protocol.afterInput?.(input.type === 'tick') : undefined;
    this.#time.countSlowCommit();
    this.#sockets.openNewPorts(isReady);
    const { exit } = this.#link;
    if (exit === undefined) this.#time.scheduleTick(protocolMicros);
    else this.#exit(exit);
    // The server's earlier output must leave its node before the fault stops it.
    if (this.#fileCalls.isHeld) this.#actions.push({ type: 'flush' });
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
        return this.#startup.boot(this.#bootSeed, this.#time);
      case 'tick':
        return this.#time.tickIfDue();
      case 'stop':
        this.#time.noteStop();
        return link.signal(this.protocol.stopSignal ?? 'SIGTERM');
      case 'flushed':
        if (!this.#fileCalls.isHeld) return;
        this.#fileCalls.stopIfDue();
        return link.release();
      case 'terminate-sessions':
        return this.#sockets.terminateSessions();
      case 'accept':
        return this.#sockets.accept(input.socket, input.port, input.peer);
      case 'connected':
        return this.#sockets.establish(input.socket);
      case 'acknowledged':
        return this.#sockets.acknowledge(input.socket);
      case 'datagram':
        return link.deliver(input);
      case 'data':
        return this.#sockets.passBytes(input.socket, input.bytes);
      case 'end':
        return this.#sockets.endInput(input.socket);
      case 'reset':
        return this.#sockets.endInput(input.socket, input.code);
      case 'close':
        return this.#sockets.close(input.socket);
    }
  }

  #waitForBoot(input: RelayInput, bootMicros: Micros): RelayAction[] {
    if (input.type === 'stop') return [{ type: 'exit', code: 0 }];
    const delayMicros = bootMicros - this.#host.monotonicMicros();
    if (delayMicros > 0) return [{ type: 'tick', delayMicros }];
    this.#startup.bootMicros = undefined;
    return this.handle({ type: 'boot' });
  }

  /** Lets the node exit and restart like any process, but throws if the exit suggests a configuration error. */
  #exit(exit: ServerExit): void {
    this.#startup.checkExit(exit);
    this.#hasExited = true;
    this.#log.onExit(exit);
    this.#actions.push({ type: 'exit', code: exit.code });
  }

  #onReply(request: ServerRequest, reply: ServerReply): ServerReply {
    this.#log.onReply(reply);
    this.#sockets.onReply(reply);
    this.#startup.onReply(request, reply);
    if (reply.hasSynced === true && !this.#startup.hasInstantSyncs) this.#time.noteSync();
    return reply;
  }

  /** Sends a request to the real server. Thread and disk faults have already been applied to the request. */
  #askServer(request: ServerRequest): ServerReply {
    // A ready-made server's storage code isn't under test, so it gets an ordered file system.
    const reply =
      this.protocol.isUnderTest === true
        ? this.#fileCalls.exchange(request)
        : this.#recording.exchange({ ...request, ordersEntries: true });
    this.moments.noteRequest(request.monotonicMicros, reply.hasSynced && request.syncMicros);
    return reply;
  }
}
