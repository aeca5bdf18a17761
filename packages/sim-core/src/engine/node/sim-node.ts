/** A simulated node: its program and state, its disk, clocks and timers, and the events that wait for it. */
import type { NewConnections } from '../../contract/runtime-probe.ts';
import type { ClockSave, SimClock } from '../../clock/sim-clock.ts';
import type { DiskSave } from '../../disk/disk-save.ts';
import type { SimDisk } from '../../disk/sim-disk.ts';
import type { AnyFault } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { AnyProgram, Host } from '../../contract/node-contract.ts';
import { nodeKindOf, type NodeKind } from '../../contract/node-kind.ts';
import type { Stream } from '../../random/stream.ts';
import type { Micros } from '../../values/time.ts';
import type { StuckEvent, StuckRequests } from './admission.ts';
import { AwaitingSyncQueue, type AwaitingSyncSave } from './awaiting-sync-queue.ts';
import type { ArmedCrash } from './crash-points.ts';
import { LateMessages, type Incarnation, type LateMessagesSave } from './late-messages.ts';
import type { NodeHost } from './node-host.ts';
import { TimerTable, type TimerTableSave } from './timer-table.ts';
import type { ParkedEvent, WorkQueue, WorkSave } from './work-queue.ts';
import type { NodeSpec } from '../world-spec.ts';

/** How far a deploy has come with one node. */
export interface Replacement {
  /** The label of the fault. */
  readonly label: string;
  /** `leaving`: out of rotation. `stopping`: asked to stop. `starting`: the successor is not ready yet. */
  phase: 'leaving' | 'stopping' | 'starting';
  readonly killAtMicros: Micros;
  /** If so, the successor is ready when it listens too. */
  readonly hasListened: boolean;
  readonly changesAddress: boolean;
  readonly version: string | undefined;
}

const NO_FAULTS: readonly AnyFault[] = [];

export class SimNode {
  readonly id: NodeId;
  readonly name: string;
  program: AnyProgram;
  options: unknown;
  readonly #spec: NodeSpec;
  readonly timers = new TimerTable();
  readonly awaitingSync = new AwaitingSyncQueue();
  readonly clock: SimClock;
  readonly disk: SimDisk;
  /** Ties of the node's timers. */
  readonly schedule: Stream;
  readonly random: Stream;
  /** Set right after construction, because the host needs the node. */
  host!: NodeHost;
  /** The host that handlers receive: `host`, or a wrapper that crashes at a given point (`crash-points.ts`). */
  programHost!: Host;
  state: any = undefined;
  /** Number of reasons for which the node is down. */
  downCount = 0;
  /** Whether the machine runs, even if its process has ended. Only `onMessageAfterEnd` of its kind depends on it. */
  hasPower = true;
  /** Number of active faults that pause the node. */
  pauseCount = 0;
  bootCount = 0;
  /** See `RuntimeProbe.expectExit`. */
  expectedExitCount = 0;
  /** Whether the program has ended and its restart policy keeps it down. Counts as one reason to be down. */
  hasExited = false;
  /** Labels of the faults that keep the node down and end its outage themselves. */
  downFor: string[] = [];
  /** Whether the node boots when its pause ends, because an outage ended during the pause. */
  awaitsBoot = false;
  /** The end of a stall, or 0. Checkpoints leave it out: the kinds of nodes that stall have none. */
  stalledUntilMicros: Micros = 0;
  /** Events that arrived during a pause. */
  parked: ParkedEvent[] = [];
  /** Whether events reach their handlers at once. Otherwise `admission.ts` decides. */
  isOpen = true;
  readonly work: WorkQueue;
  /** Whether the program can look up host names. */
  resolvesNames = true;
  /** The fate of the connections that other nodes open. */
  newConnections: NewConnections = 'accepted';
  /** See `RuntimeProbe.programFaults`. */
  programFaults = NO_FAULTS;
  /** Set while a deploy replaces the process. Checkpoints leave it out: the kinds of nodes with signals have none. */
  replacement: Replacement | undefined = undefined;
  /** How often a deploy has given the node a new address. */
  addressChanges = 0;
  /** Requests that gray failures hold, and the events held so far. */
  stuckRequests: StuckRequests[] = [];
  stuckEvents: StuckEvent[] = [];
  readonly late = new LateMessages();
  /** Crashes that will interrupt a handler. */
  armedCrashes: ArmedCrash[] = [];
  /** The version of the program that was started last. Undefined: the default version. */
  version: string | undefined = undefined;
  /** The version that active faults request. */
  wantedVersion: string | undefined = undefined;

  constructor(
    id: NodeId,
    spec: NodeSpec,
    clock: SimClock,
    disk: SimDisk,
    schedule: Stream,
    random: Stream,
    work: WorkQueue,
  ) {
    this.id = id;
    this.name = spec.name;
    this.program = spec.program;
    this.options = spec.options;
    this.#spec = spec;
    this.clock = clock;
    this.disk = disk;
    this.schedule = schedule;
    this.random = random;
    this.work = work;
    this.refreshOpen();
  }

  get nodeKind(): NodeKind {
    return nodeKindOf(this.program);
  }

  get isUp(): boolean {
    return this.downCount === 0 && !this.awaitsBoot;
  }

  /** Only valid while the node is up. */
  get incarnation(): Incarnation {
    return { bootCount: this.bootCount, epoch: this.#spec.epoch?.(this.state) };
  }

  /** Updates `isOpen`. Call this after changing anything that it depends on. */
  refreshOpen(): void {
    this.isOpen =
      this.pauseCount === 0 &&
      this.stalledUntilMicros === 0 &&
      this.stuckRequests.length === 0 &&
      this.late.faults.length === 0 &&
      this.work.isUnlimited;
  }

  restartsAfter(exitCode: number): boolean {
    const { restart = 'on-failure' } = this.#spec;
    return restart === 'always' || (restart === 'on-failure' && exitCode !== 0);
  }

  /** Frees the memory that a program keeps outside of its state. */
  disposeProgram(): void {
    if (this.state !== undefined) this.nodeKind.dispose?.(this.state);
  }

  /** The process has ended. If a deploy has asked it to, the next boot is that of its successor. */
  handOver(): void {
    const { replacement } = this;
    if (replacement?.phase !== 'stopping') return;
    replacement.phase = 'starting';
    if (replacement.changesAddress) this.addressChanges += 1;
    if (replacement.version !== undefined) this.setVersion(replacement.version);
  }

  get versionNames(): readonly string[] {
    return Object.keys(this.#spec.versions ?? {});
  }

  /** Selects the version that boots next. Returns false if the node has no such version. */
  setVersion(version: string | undefined): boolean {
    const next = version === undefined ? this.#spec : this.#spec.versions?.[version];
    if (next === undefined) return false;
    this.version = version;
    this.program = next.program;
    this.options = next.options === undefined ? this.#spec.options : next.options;
    return true;
  }

  /** Removes the effects of all faults, except on the disk and clocks, and except crashes and pauses. */
  restore(): void {
    this.work.restore();
    this.resolvesNames = true;
    this.newConnections = 'accepted';
    this.programFaults = NO_FAULTS;
    this.stuckRequests = [];
    this.late.faults = [];
    this.wantedVersion = undefined;
  }

  save(): NodeSave {
    return {
      state: this.state,
      downCount: this.downCount,
      pauseCount: this.pauseCount,
      bootCount: this.bootCount,
      expectedExitCount: this.expectedExitCount,
      hasExited: this.hasExited,
      downFor: [...this.downFor],
      awaitsBoot: this.awaitsBoot,
      parked: [...this.parked],
      work: this.work.save(),
      stuckEvents: [...this.stuckEvents],
      late: this.late.save(),
      armedCrashes: this.armedCrashes.map((each) => ({ ...each })),
      version: this.version,
      timers: this.timers.save(),
      held: this.awaitingSync.save(),
      clock: this.clock.save(),
      disk: this.disk.save(),
    };
  }

  load(saved: NodeSave): void {
    this.state = saved.state;
    this.downCount = saved.downCount;
    this.pauseCount = saved.pauseCount;
    this.bootCount = saved.bootCount;
    this.expectedExitCount = saved.expectedExitCount;
    this.hasExited = saved.hasExited;
    this.downFor = [...saved.downFor];
    this.awaitsBoot = saved.awaitsBoot;
    this.parked = [...saved.parked];
    this.work.load(saved.work);
    this.stuckEvents = [...saved.stuckEvents];
    this.late.load(saved.late);
    this.armedCrashes = saved.armedCrashes.map((each) => ({ ...each }));
    this.setVersion(saved.version);
    this.refreshOpen();
    this.timers.load(saved.timers);
    this.awaitingSync.load(saved.held);
    this.clock.load(saved.clock);
    this.disk.load(saved.disk);
  }
}

export interface NodeSave {
  readonly state: unknown;
  readonly downCount: number;
  readonly pauseCount: number;
  readonly bootCount: number;
  readonly expectedExitCount: number;
  readonly hasExited: boolean;
  readonly downFor: readonly string[];
  readonly awaitsBoot: boolean;
  readonly parked: readonly ParkedEvent[];
  readonly work: WorkSave;
  readonly stuckEvents: readonly StuckEvent[];
  readonly late: LateMessagesSave;
  readonly armedCrashes: readonly ArmedCrash[];
  readonly version: string | undefined;
  readonly timers: TimerTableSave;
  readonly held: AwaitingSyncSave;
  readonly clock: ClockSave;
  readonly disk: DiskSave;
}
