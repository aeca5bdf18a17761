/** Runs a node program on real sockets, a real disk and real clocks. */
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import type http from 'node:http';
import path from 'node:path';
import { inspect } from 'node:util';
import { ContractError, nodeKindOf, readAlways, SeededStreams } from '@barksim/sim-core';
import type { AnyProgram, Host, Micros, NodeId, HistoryWriter, Probe, Typed } from '@barksim/sim-core';
import { listen, nodeIdOf, type Cluster } from './cluster-file.ts';
import { claimDisk } from './disk/disk-label.ts';
import { RealDisk } from './disk/real-disk.ts';
import { jsonLogger, type Logger } from './logger.ts';
import { Metrics } from './metrics.ts';
import { openMonotonicClock, THIS_MACHINE } from './monotonic-clock.ts';
import { Transport } from './network/transport.ts';
import { DEFAULT_LIMITS, type NodeEvent, type NodeLimits, type NodeOptions } from './node-options.ts';
import { CaptureFile } from './capture-file.ts';
import { SetupError } from './setup-error.ts';
import { Timers } from './timers.ts';

/** A repeated warning is logged at most once per interval. */
const WARNING_INTERVAL_MILLIS = 10_000;

/** A value sent between nodes: either a program's message, or an array that holds a status request or reply. */
type Envelope = Typed | readonly ['status?', id: string] | readonly ['status', id: string, status: unknown];

export interface NodeEnd {
  /** The exit code: 0 after `stop`, 1 after an error, or whatever the program passed to `exit`. */
  readonly code: number;
  readonly error?: unknown;
}

/**
 * Formats a new node's disk. `startNode` never does this automatically, so that a program can tell when it has lost its
 * disk.
 *
 * @example
 * import { formatNode, nodeOfScenario, readClusterFile } from 'barksim/host';
 * import scenario from './counter.sim.ts';
 *
 * const cluster = readClusterFile('cluster.json');
 * await formatNode({ ...nodeOfScenario(scenario, 'server'), cluster, directory: 'data/server' });
 */
export async function formatNode(node: NodeOptions): Promise<void> {
  const { cluster, name, program, options, directory } = node;
  const id = nodeIdOf(cluster, name);
  if (fs.existsSync(directory) && fs.readdirSync(directory).length > 0)
    throw new SetupError(`cannot format ${directory}: expected an empty directory`);
  const unlock = await claimDisk(node);
  try {
    const disk = new RealDisk(directory, { onPrefetched() {}, onSynced() {}, onFailure() {} });
    program.format?.(disk, id, options);
    disk.barrier();
    await disk.close();
  } finally {
    unlock();
  }
}

/**
 * Runs crash recovery on a node's disk and boots its program. Throws SetupError if the node can't start.
 *
 * @example
 * import { nodeOfScenario, readClusterFile, startNode } from 'barksim/host';
 * import scenario from './counter.sim.ts';
 *
 * const cluster = readClusterFile('cluster.json');
 * const node = await startNode({ ...nodeOfScenario(scenario, 'server'), cluster, directory: 'data/server' });
 * process.exitCode = (await node.ended).code;
 */
export function startNode<State, Options>(options: NodeOptions<State, Options>): Promise<RealNode<State>> {
  return RealNode.start(options);
}

export class RealNode<State = unknown> {
  readonly id: NodeId;
  readonly metrics = new Metrics();
  readonly log: Logger;
  readonly #ending = Promise.withResolvers<NodeEnd>();
  /** Resolves when the program exits. A process manager such as systemd should then restart the process. */
  readonly ended: Promise<NodeEnd> = this.#ending.promise;
  #options: NodeOptions<State>;
  readonly #limits: NodeLimits;
  readonly #transport: Transport;
  readonly #metricsServer: http.Server = this.metrics.createServer();
  readonly #timers = new Timers(
    () => this.#readClock(),
    (timer) => this.input(timer),
  );
  readonly #statusRequests = new Map<string, (status: unknown) => void>();
  readonly #events = new Map<string, NodeEvent>();
  readonly #loggedAtMillis = new Map<string, number>();
  #unlockDisk!: () => void;
  #readClock!: () => Micros;
  #disk!: RealDisk;
  #capture: CaptureFile | undefined;
  #program!: AnyProgram;
  #host!: Host;
  #state!: State;
  #isRunning = false;
  #isInHandler = false;
  /** The time when the current handler started. As in the simulator, clocks don't advance during a handler. */
  #monotonicMicros = 0;
  #wallMicros: Micros | undefined;

  private constructor(options: NodeOptions<State>) {
    const { cluster, name, credentials } = options;
    this.id = nodeIdOf(cluster, name);
    this.log = options.log ?? jsonLogger(name);
    this.#options = options;
    this.#limits = { ...DEFAULT_LIMITS, ...options.limits };
    const { log, metrics } = this;
    const onValue = (envelope: Envelope, from: NodeId): void => this.#receive(envelope, from);
    this.#transport = new Transport({ cluster, name, credentials, ...this.#limits, log, metrics, onValue });
  }

  static async start<State>(options: NodeOptions<State>): Promise<RealNode<State>> {
    const kind = nodeKindOf(options.program);
    if (!kind.runsOn.includes('real-host'))
      throw new SetupError(`${options.name} is a simulated ${kind.name}: expected a program. Start it without barksim`);
    const node = new RealNode(options);
    const { address, metrics } = options.cluster.nodes[node.id]!;
    node.#unlockDisk = await claimDisk(options);
    try {
      await node.#transport.listen(options.listen ?? address);
      if (metrics !== undefined) await listen(node.#metricsServer, metrics);
      node.#boot();
    } catch (error) {
      node.#closeSockets();
      node.#unlockDisk();
      throw error;
    }
    return node;
  }

  /** The program's state. Treat it as read-only. */
  get state(): State {
    return this.#state;
  }

  get cluster(): Cluster {
    return this.#options.cluster;
  }

  /**
   * Updates the cluster after nodes join or leave. Throws SetupError if the cluster ID or any node's ID would change.
   */
  update({ cluster, refusalOf, status }: Pick<NodeOptions<State>, 'cluster' | 'refusalOf' | 'status'>): void {
    const { id, nodes } = this.cluster;
    if (cluster.id !== id || nodes.some(({ name }, position) => name !== cluster.nodes[position]?.name))
      throw new SetupError(
        'the cluster id must not change, ' +
          `and the node list must still start with ${nodes.map(({ name }) => name).join(', ')}`,
      );
    this.#transport.setCluster(cluster);
    this.#options = { ...this.#options, cluster, ...(refusalOf && { refusalOf }), ...(status && { status }) };
  }

  /** Calls the program's `onTimer` immediately. Use this to pass work to the program from the rest of the process. */
  input<Timer extends Typed>(timer: Timer): void {
    this.#handle(() => this.#program.onTimer(this.#state, timer, this.#host));
  }

  /** Returns the `status` of a node, or undefined if it does not reply in time. */
  statusOf(node: NodeId, timeoutMillis: number): Promise<unknown> {
    return new Promise((resolve) => {
      const id = randomUUID();
      const finish = (status?: unknown): void => {
        clearTimeout(timeout);
        this.#statusRequests.delete(id);
        resolve(status);
      };
      const timeout = setTimeout(finish, timeoutMillis);
      this.#statusRequests.set(id, finish);
      this.#transmit(node, ['status?', id]);
    });
  }

  /** Stops the program without warning, as if its process had crashed. */
  stop(): Promise<NodeEnd> {
    this.#end({ code: 0 });
    return this.ended;
  }

  #boot(): void {
    const { directory, program, options, capture } = this.#options;
    this.#disk = new RealDisk(directory, {
      onPrefetched: (timer) => this.input(timer),
      onSynced: (seconds, bytes) => {
        this.metrics.syncSeconds.observe(seconds);
        this.metrics.bytes('synced', bytes);
        this.#controlFlow();
      },
      onFailure: (error) => this.#end({ code: 1, error }),
    });
    this.#readClock = openMonotonicClock(path.join(directory, 'clock'));
    this.#capture = capture && new CaptureFile(capture, this.#options, this.#disk);
    this.#program = this.#capture?.program ?? program;
    this.#host = this.#createHost();
    this.#isRunning = true;
    this.log('info', 'boot', { program: program.kind, pid: process.pid });
    this.#countEvent('boot', 'info', 'the node started');
    this.#handle(() => (this.#state = this.#program.start(this.#host, options)));
  }

  #createHost(): Host {
    const disk = this.#disk;
    const send = (to: NodeId, message: Typed): void => {
      this.metrics.sent(message.type);
      this.#transmit(to, message);
    };
    return {
      id: this.id,
      send,
      sendWhenDurable: (to, message) =>
        disk.isClean ? send(to, message) : disk.whenDurable(() => this.#handle(() => send(to, message))),
      whenDurable: (timer) => disk.whenDurable(() => this.input(timer)),
      after: (delay, timer) => this.#timers.set(timer, this.#deadlineAfter(delay)),
      resetTimer: (id, delay) => this.#timers.reset(id, this.#deadlineAfter(delay)),
      cancelTimer: (id) => this.#timers.cancel(id),
      exit: (code) => {
        this.#end({ code });
        throw new Error(`the program exited with code ${code}`);
      },
      clock: { monotonic: () => this.#monotonicMicros, wall: () => (this.#wallMicros ??= THIS_MACHINE.wallMicros()) },
      random: new SeededStreams(randomUUID()).stream('node'),
      disk,
      probe: this.#createProbe(),
      history: this.#options.history ?? ignoredHistory(),
    };
  }

  #createProbe(): Probe {
    return {
      always(condition, name, expected, seen) {
        const wrong = readAlways(condition, name, seen);
        if (wrong !== undefined) throw new Error(`${name} is violated: expected ${expected}, but saw ${wrong}`);
      },
      sometimes: (name) => {
        this.metrics.reached(name);
        const warning = this.#options.warnings?.[name];
        const text = warning ?? this.#options.notices?.[name];
        if (text === undefined) return;
        const { level, count } = this.#countEvent(name, warning === undefined ? 'info' : 'warn', text);
        this.#logSparsely(name, level, warning === undefined ? 'notice' : 'warning', { name, text, count });
      },
      note: (text, isDetail) => {
        if (isDetail !== true) this.log('info', 'note', { text: typeof text === 'string' ? text : text() });
      },
    };
  }

  #countEvent(name: string, level: NodeEvent['level'], text: string): NodeEvent {
    const event = { level, text, count: (this.#events.get(name)?.count ?? 0) + 1, atMillis: Date.now() };
    this.#events.set(name, event);
    return event;
  }

  #logSparsely(topic: string, level: NodeEvent['level'], event: string, fields: object): void {
    const nowMillis = performance.now();
    if (nowMillis - (this.#loggedAtMillis.get(topic) ?? -Infinity) < WARNING_INTERVAL_MILLIS) return;
    this.#loggedAtMillis.set(topic, nowMillis);
    this.log(level, event, fields);
  }

  #deadlineAfter(delay: Micros): Micros {
    if (Number.isInteger(delay) && delay >= 0) return this.#monotonicMicros + delay;
    throw new ContractError(`invalid timer delay ${delay}: expected an integer >= 0, in microseconds`);
  }

  #transmit(to: NodeId, envelope: Envelope): void {
    const { nodes } = this.#options.cluster;
    if (nodes[to] === undefined)
      throw new ContractError(`message sent to unknown node ${to}: expected a node id from 0 to ${nodes.length - 1}`);
    if (to === this.id) setImmediate(() => this.#receive(envelope, to));
    else if (nodes[to].isRemoved !== true) this.#transport.send(to, envelope);
  }

  #receive(envelope: Envelope, from: NodeId): void {
    if (!this.#isRunning || this.cluster.nodes[from]!.isRemoved === true) return;
    if ('type' in envelope) {
      const message = this.#capture?.unwrap(envelope) ?? envelope;
      const reason = from === this.id ? undefined : this.#options.refusalOf?.(message, from);
      if (reason !== undefined) {
        const peer = this.#options.cluster.nodes[from]!.name;
        this.metrics.refused(peer);
        return this.#logSparsely(`message of ${peer}`, 'warn', 'message-refused', { peer, reason });
      }
      this.metrics.received(envelope.type);
      this.#handle(() => this.#program.onMessage(this.#state, envelope, from, this.#host));
    } else if (envelope[0] === 'status?') {
      const status = this.#options.status?.(this.#state, this.#readClock(), this.#events);
      this.#transmit(from, ['status', envelope[1], status ?? null]);
    } else {
      this.#statusRequests.get(envelope[1])?.(envelope[2]);
    }
  }

  /** Runs a handler. If it throws, the program is stopped, because its state might be inconsistent. */
  #handle(handler: () => void): void {
    if (!this.#isRunning) return;
    if (this.#isInHandler)
      throw new ContractError('input() was called inside a handler: call it after the handler returns');
    this.#isInHandler = true;
    try {
      this.#monotonicMicros = this.#readClock();
      this.#wallMicros = undefined;
      handler();
      this.#controlFlow();
    } catch (error) {
      this.#end({ code: 1, error });
    }
    this.#isInHandler = false;
  }

  #controlFlow(): void {
    const isDiskBehind = this.#disk.unsyncedBytes > this.#limits.maxUnsyncedBytes;
    if (isDiskBehind) this.#disk.sync();
    this.#transport.setPaused(isDiskBehind);
  }

  #end(end: NodeEnd): void {
    if (!this.#isRunning) return;
    this.#isRunning = false;
    if ('error' in end) this.log('error', 'failed', { error: inspect(end.error) });
    else this.log('info', 'exit', { code: end.code });
    this.#ending.resolve(this.#close().then(() => end));
  }

  async #close(): Promise<void> {
    this.#timers.cancelAll();
    await this.#disk.close();
    this.#capture?.close();
    this.#closeSockets();
    this.#unlockDisk();
  }

  #closeSockets(): void {
    this.#transport.close();
    this.#metricsServer.close().closeAllConnections();
  }
}

function ignoredHistory(): HistoryWriter {
  let count = 0;
  return { invoke: () => (count += 1), ok() {}, fail() {}, unknown() {} };
}
