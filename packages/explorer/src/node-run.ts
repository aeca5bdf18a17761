/** Runs a single event on a node and records its effects. Clocks are frozen, because only event order matters. */
import {
  ContractError,
  DiskError,
  type Host,
  type Micros,
  type NodeClock,
  type NodeId,
  type NodeSpec,
  type OperationId,
  type HistoryWriter,
  type Probe,
  type RandomStream,
  type TimerId,
  type Typed,
  readAlways,
} from '@barksim/sim-core';
import { findDiskError, SYNC_CALL } from '@barksim/sim-core/internal';
import { SearchDisk, type DiskData } from './search-disk.ts';

/** A node between two events, as plain data. */
export interface NodeSnapshot {
  readonly state: unknown;
  readonly disk: DiskData;
  /** The disk's contents before each unsynced write, oldest first. Absent if all writes are durable. */
  readonly earlier?: readonly DiskData[];
  readonly timers: readonly (readonly [TimerId, Typed])[];
  readonly invokedCount: number;
}

/** A message that the node sent, or a timer that it set or reset. */
export type NodeEffect =
  | { readonly to: NodeId; readonly message: Typed }
  | { readonly id: TimerId; readonly type: string };

/** The start or end of a client operation. */
export type HistoryStep =
  | { readonly kind: 'invoke'; readonly id: OperationId; readonly operation: unknown }
  | {
      readonly kind: 'end';
      readonly id: OperationId;
      readonly outcome: 'ok' | 'failed' | 'unknown';
      readonly result: unknown;
    };

/** A failed check or an exception, raised while a node handled an event. */
export interface StepViolation {
  readonly property: string;
  readonly seen: string;
}

/** Each timer type has its own id range, so a stale id is unlikely to refer to an unrelated timer. */
const TIMERS_PER_TYPE = 1_000;

export class NodeRun implements Host {
  readonly id: NodeId;
  readonly random: RandomStream;
  readonly #spec: NodeSpec;
  readonly #nodeCount: number;
  readonly #timers: Map<TimerId, Typed>;
  #state: unknown;
  #invokedCount: number;
  readonly disk: SearchDisk;
  readonly effects: NodeEffect[] = [];
  readonly historySteps: HistoryStep[] = [];
  finding: StepViolation | undefined;
  nowMicros: Micros = 0;
  hasReadClock = false;
  /** Whether the program has stopped, because it exited after a disk error or didn't catch it. */
  hasStopped = false;
  /** Messages that the node sent to itself. They bypass the network. */
  readonly #own: Typed[] = [];
  readonly #awaitingSync: (() => void)[] = [];

  /** Restores the node from `snapshot`, or creates it with a freshly formatted disk. */
  constructor(id: NodeId, spec: NodeSpec, nodeCount: number, random: RandomStream, snapshot?: NodeSnapshot) {
    this.id = id;
    this.random = random;
    this.#spec = spec;
    this.#nodeCount = nodeCount;
    this.#state = snapshot?.state;
    this.#timers = new Map(snapshot?.timers);
    this.#invokedCount = snapshot?.invokedCount ?? 0;
    this.disk = new SearchDisk(snapshot?.disk, snapshot?.earlier);
    if (snapshot !== undefined) return;
    spec.program.format?.(this.disk, id, spec.options);
    this.disk.endSync();
    this.disk.calls.length = 0;
  }

  get snapshot(): NodeSnapshot {
    const { data, earlier, isClean } = this.disk;
    const timers = [...this.#timers].sort(([left], [right]) => left - right);
    const invokedCount = this.#invokedCount;
    return { state: this.#state, disk: data, timers, invokedCount, ...(!isClean && { earlier }) };
  }

  start(): void {
    this.#attempt(() => (this.#state = this.#spec.program.start(this, this.#spec.options)));
  }

  handleMessage(from: NodeId, message: Typed): void {
    this.#attempt(() => this.#spec.program.onMessage(this.#state, message, from, this));
  }

  handleTimer(id: TimerId): void {
    const timer = this.#timers.get(id)!;
    this.#timers.delete(id);
    this.#attempt(() => this.#spec.program.onTimer(this.#state, timer, this));
  }

  /** Delivers the messages that the node sent to itself. Returns whether a sync must complete before the next event. */
  settle(): boolean {
    while (this.#own.length > 0 && this.finding === undefined) this.handleMessage(this.id, this.#own.shift()!);
    return this.disk.isSyncing && this.finding === undefined && !this.hasStopped;
  }

  endSync(): void {
    const { program } = this.#spec;
    if (program.onSyncFailed !== undefined && !this.disk.isClean && this.disk.fails(SYNC_CALL.kind)) {
      this.disk.failSync();
      this.#awaitingSync.length = 0;
      const error = new DiskError('EIO', 'sync', `the disk of ${this.#spec.name}`);
      return this.#attempt(() => program.onSyncFailed!(this.#state, error, this));
    }
    this.disk.endSync();
    // Actions that are added in the meantime wait for the next sync.
    for (let left = this.#awaitingSync.length; left > 0 && !this.hasStopped; left -= 1) this.#awaitingSync.shift()!();
  }

  /** Discards the node's state, its timers and all but the oldest `keptCount` unsynced writes, then reboots it. */
  crash(keptCount: number): void {
    this.disk.losePower(keptCount);
    this.restart();
  }

  /** Starts a new process, which keeps the unsynced writes. */
  restart(): void {
    this.hasStopped = false;
    this.#timers.clear();
    this.#own.length = 0;
    this.#awaitingSync.length = 0;
    this.start();
  }

  #attempt(handler: () => void): void {
    if (this.hasStopped) return;
    try {
      handler();
    } catch (error) {
      if (error instanceof ContractError) throw error;
      this.hasStopped ||= findDiskError(error) !== undefined && this.disk.hasFailed;
      if (this.hasStopped) return;
      const seen = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
      this.finding ??= { property: 'node/no-exception', seen };
    }
  }

  send(to: NodeId, message: Typed): void {
    if (!(to >= 0 && to < this.#nodeCount))
      throw new ContractError(
        `${this.#spec.name} sent ${message.type} to node ${to}: expected 0 to ${this.#nodeCount - 1}`,
      );
    if (to === this.id) this.#own.push(message);
    else this.effects.push({ to, message });
  }

  sendWhenDurable(to: NodeId, message: Typed): void {
    if (this.disk.isClean && this.#awaitingSync.length === 0) this.send(to, message);
    else this.#whenDurable(() => this.send(to, message));
  }

  whenDurable(timer: Typed): void {
    this.#whenDurable(() => this.#attempt(() => this.#spec.program.onTimer(this.#state, timer, this)));
  }

  #whenDurable(action: () => void): void {
    // Always defer the action, so that it never runs inside the handler that requested it.
    this.#awaitingSync.push(action);
    this.disk.isSyncing = true;
  }

  after(_delay: number, timer: Typed): TimerId {
    const first = 1 + this.#spec.program.timerTypes.indexOf(timer.type) * TIMERS_PER_TYPE;
    let id = first;
    while (this.#timers.has(id)) id += 1;
    this.#timers.set(id, timer);
    this.effects.push({ id, type: timer.type });
    return id;
  }

  resetTimer(id: TimerId, _delay: number): boolean {
    const timer = this.#timers.get(id);
    if (timer === undefined) return false;
    this.effects.push({ id, type: timer.type });
    return true;
  }

  cancelTimer(id: TimerId): void {
    this.#timers.delete(id);
  }

  exit(code: number): never {
    this.hasStopped = this.disk.hasFailed;
    if (this.hasStopped) throw new Error(`${this.#spec.name} has exited`);
    throw new ContractError(`${this.#spec.name} exited with status ${code}, which exhaustive search does not support`);
  }

  readonly clock: NodeClock = { wall: () => this.#readClock(), monotonic: () => this.#readClock() };

  #readClock(): Micros {
    this.hasReadClock = true;
    return this.nowMicros;
  }

  readonly probe: Probe = {
    always: (condition, property, _expected, seen) => {
      const wrong = readAlways(condition, property, seen);
      if (wrong !== undefined) this.finding ??= { property, seen: wrong };
    },
    sometimes() {},
    note() {},
  };

  readonly history: HistoryWriter = {
    invoke: (operation) => {
      this.#invokedCount += 1;
      const id = this.#invokedCount * this.#nodeCount + this.id;
      this.historySteps.push({ kind: 'invoke', id, operation });
      return id;
    },
    ok: (id, result) => void this.historySteps.push({ kind: 'end', id, outcome: 'ok', result }),
    fail: (id, reason) => void this.historySteps.push({ kind: 'end', id, outcome: 'failed', result: reason }),
    unknown: (id, reason) => void this.historySteps.push({ kind: 'end', id, outcome: 'unknown', result: reason }),
  };
}
