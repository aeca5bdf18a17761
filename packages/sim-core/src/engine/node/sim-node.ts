/** A simulated node: its program and state, its disk, clocks and timers, and the events that wait for it. */
import type { NewConnections } from '../../contract/runtime-probe.ts';
import { SimClock } from '../../clock/sim-clock.ts';
import type { DiskOwner } from '../../disk/disk-owner.ts';
import { SimDisk, type DiskOptions } from '../../disk/sim-disk.ts';
import { diskCallOf } from '../../values/calls.ts';
import type { AnyFault } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { AnyProgram } from '../../contract/node-contract.ts';
import { nodeKindOf, type NodeKind } from '../../contract/node-kind.ts';
import type { Stream } from '../../random/stream.ts';
import type { Micros } from '../../values/time.ts';
import type { World } from '../world.ts';
import type { StuckEvent, StuckRequests } from './admission.ts';
import { AwaitingSyncQueue } from './awaiting-sync-queue.ts';
import { LateMessages, type Incarnation } from './late-messages.ts';
import { NodeHost } from './node-host.ts';
import { NodeKernel } from './node-kernel.ts';
import { TimerTable } from './timer-table.ts';
import { WorkQueue, type ParkedEvent } from './work-queue.ts';
import { ORIGINAL_VERSION, type NodeSpec } from '../world-spec.ts';

/** The disk faults whose effect is an error that the program sees. */
const DISK_ERRORS: readonly string[] = ['disk-errors', 'disk-full', 'sync-fails'];

/** A deploy's progress on one node. */
export interface Replacement {
  /** The deploy fault's label. */
  readonly label: string;
  /** `leaving`: out of rotation. `stopping`: asked to stop. `starting`: the successor is not ready yet. */
  phase: 'leaving' | 'stopping' | 'starting';
  readonly killAtMicros: Micros;
  /** Whether the old process was listening on a port. If so, the new one is not ready until it listens too. */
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
  /** The random stream that orders this node's timers among events due at the same time. */
  readonly schedule: Stream;
  readonly random: Stream;
  readonly kernel: NodeKernel;
  readonly host: NodeHost;
  state: any = undefined;
  /** Number of overlapping outages that are keeping the node down. */
  downCount = 0;
  /** Whether the machine is on, even if its process has ended. `NodeKind.onMessageAfterEnd` only runs if it is. */
  hasPower = true;
  /** Whether the node has shut down permanently. */
  isLost = false;
  /** See `WorldView.isInterrupted`. */
  isInterrupted = false;
  /** Number of active faults that pause the node. */
  pauseCount = 0;
  bootCount = 0;
  /** The time of the last boot. */
  bootMicros: Micros = 0;
  /** The `bootCount` at the last disk error. Checkpoints omit it, because it only matters to processes. */
  diskErrorBoot = -1;
  /** See `RuntimeProbe.expectExit`. */
  expectedExitCount = 0;
  /** Whether the program exited and its restart policy keeps it down. This counts toward `downCount`. */
  hasExited = false;
  /** If `hasExited` is set, whether the exit code was 0. */
  hasExitedCleanly = false;
  /** Whether the program has ended by itself, and its restart is scheduled. This counts toward `downCount`. */
  isRestarting = false;
  /** Whether the node was due to restart while it was paused. If so, it boots when the pause ends. */
  awaitsBoot = false;
  /** When the current `probe.stall` ends, or 0. Not saved, since programs that stall don't support checkpoints. */
  stalledUntilMicros: Micros = 0;
  /** Events that arrived during a pause. */
  parked: ParkedEvent[] = [];
  /** When a timer last fired late on this node, for example because of a pause or a busy worker. 0 if none has. */
  timerReleaseMicros: Micros = 0;
  /** Whether events reach their handlers immediately. If not, `admission.ts` decides which ones must wait. */
  isOpen = true;
  readonly work: WorkQueue;
  resolvesNames = true;
  newConnections: NewConnections = 'accepted';
  /** See `RuntimeProbe.programFaults`. */
  programFaults = NO_FAULTS;
  /** Set while a deploy is replacing the process. Not saved, since processes can't be checkpointed. */
  replacement: Replacement | undefined = undefined;
  /** Number of times a deploy has given the node a new address. */
  addressChanges = 0;
  /** Which requests each active `gray-failure` fault causes to hang. `stuckEvents` holds the hung requests. */
  stuckRequests: StuckRequests[] = [];
  stuckEvents: StuckEvent[] = [];
  readonly late = new LateMessages();
  /** The program version that was started last, or undefined for the default version. */
  version: string | undefined = undefined;

  constructor(world: World, id: NodeId, spec: NodeSpec, defaultDisk: DiskOptions) {
    const { name } = spec;
    const { streams } = world;
    const owner: DiskOwner = {
      seal: (value) => this.host.seal(value),
      scheduleSyncEnd: (delay, tie) => this.host.scheduleSyncEnd(delay, tie),
      scheduleReadEnd: (timer, delay) => void this.host.scheduleReadEnd(timer, delay),
      isSeenByProgram: () => world.isInHandler,
      // A process reports its own system calls, which the files on this disk only implement.
      beginCall: (method, file) =>
        this.nodeKind.reportsCalls !== true
          ? world.faults.calls.interceptCall(this, diskCallOf(method, file))
          : undefined,
      stream: (kind) => streams.stream(`disk-faults/${kind}/${name}`),
      hadEffect: (kind) => {
        if (DISK_ERRORS.includes(kind)) this.diskErrorBoot = this.bootCount;
        world.results.tally.countEffect(kind);
      },
    };
    this.id = id;
    this.name = name;
    this.program = spec.program;
    this.options = spec.options;
    this.#spec = spec;
    this.clock = new SimClock(spec.clock?.wallOffsetMicros ?? 0, spec.clock?.driftPpm ?? 0);
    this.disk = new SimDisk(owner, spec.disk ?? defaultDisk, streams.stream(`disk/${name}`));
    this.work = new WorkQueue(spec.capacity, name, streams);
    this.schedule = streams.stream(`schedule/${name}`);
    this.random = streams.stream(`node/${name}`);
    this.kernel = new NodeKernel(world, this);
    this.host = new NodeHost(world, this);
    this.refreshOpen();
  }

  get nodeKind(): NodeKind {
    return nodeKindOf(this.program);
  }

  get isUp(): boolean {
    return this.downCount === 0 && !this.awaitsBoot;
  }

  /**
   * Whether `sendWhenDurable` has to queue a message. The disk can be clean while earlier messages are still queued,
   * for example if their sync ended during a pause.
   */
  get queuesDurableSends(): boolean {
    return !this.disk.isClean || this.awaitingSync.length > 0;
  }

  /** The current boot count and `NodeSpec.epoch` value, such as a Raft term. Only valid while the node is up. */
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

  powerOff(): void {
    this.hasPower = false;
    this.kernel.losePower();
  }

  /** Frees the memory that a program keeps outside its state. */
  disposeProgram(): void {
    if (this.state !== undefined) this.nodeKind.dispose?.(this.state);
  }

  /** Called when the process ends. If a deploy stopped it, switches to the new address and version. */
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
    const named = version === undefined ? this.#spec : this.#spec.versions?.[version];
    const next = named ?? (version === ORIGINAL_VERSION ? this.#spec : undefined);
    if (next === undefined) return false;
    this.version = version;
    this.program = next.program;
    this.options = next.options === undefined ? this.#spec.options : next.options;
    return true;
  }

  /** Removes all fault effects other than disk faults, clock faults, crashes and pauses. */
  restore(): void {
    this.work.restore();
    this.resolvesNames = true;
    this.newConnections = 'accepted';
    this.programFaults = NO_FAULTS;
    this.stuckRequests = [];
    this.late.faults = [];
  }

  save() {
    return {
      state: this.state,
      downCount: this.downCount,
      pauseCount: this.pauseCount,
      bootCount: this.bootCount,
      bootMicros: this.bootMicros,
      expectedExitCount: this.expectedExitCount,
      hasExited: this.hasExited,
      hasExitedCleanly: this.hasExitedCleanly,
      isRestarting: this.isRestarting,
      hasPower: this.hasPower,
      isLost: this.isLost,
      isInterrupted: this.isInterrupted,
      awaitsBoot: this.awaitsBoot,
      parked: this.parked,
      timerReleaseMicros: this.timerReleaseMicros,
      stuckEvents: this.stuckEvents,
      version: this.version,
      work: this.work.save(),
      late: this.late.save(),
      timers: this.timers.save(),
      held: this.awaitingSync.save(),
      clock: this.clock.save(),
      disk: this.disk.save(),
    };
  }

  load({ version, work, late, timers, held, clock, disk, ...fields }: ReturnType<SimNode['save']>): void {
    Object.assign(this, fields);
    this.setVersion(version);
    this.work.load(work);
    this.late.load(late);
    this.timers.load(timers);
    this.awaitingSync.load(held);
    this.clock.load(clock);
    this.disk.load(disk);
    this.refreshOpen();
  }
}
