/** The specification of a world: its nodes, network, disks and properties. `Scenario.build` returns one. */
import type { HistoryUse } from '../history/history.ts';
import type { DiskOptions } from '../disk/sim-disk.ts';
import type { NodeId } from '../values/ids.ts';
import type { LivenessDemand } from '../properties/liveness.ts';
import type { Narrator } from '../contract/narrator.ts';
import type { DelayShape } from '../random/delay.ts';
import type { NetworkOptions } from '../network/network-options.ts';
import type { AnyProgram } from '../contract/node-contract.ts';
import type { EndRules } from '../properties/findings.ts';
import type { Harms } from '../properties/harm.ts';
import type { Deadline, ObserverFactory, WorldView } from '../properties/observer.ts';
import type { Micros } from '../values/time.ts';
import type { Moments } from '../contract/node-kind.ts';
import type { FaultBudget } from './faults/fault-budget.ts';

export interface NodeClockOptions {
  /** Initial offset of the wall clock. */
  readonly wallOffsetMicros?: Micros;
  /** Drift of both clocks, in parts per million. Positive values make them run fast. */
  readonly driftPpm?: number;
}

/** Limits how many messages a node processes concurrently, and how many it queues. */
export interface CapacityOptions {
  /** Maximum number of messages in progress, at least 1. */
  readonly workers: number;
  /** Maximum number of queued messages. */
  readonly queueLimit: number;
  /** Which message to drop when the queue is full: the arriving one, the oldest one, or a random one. */
  readonly dropPolicy: 'newest' | 'oldest' | 'random';
  /** Service time: how long a worker is busy before it handles a message. */
  readonly service: DelayShape;
}

/** An alternative version of a node's program. */
export interface ProgramVersion {
  readonly program: AnyProgram;
  /** The options for this version. Default: the node's options. */
  readonly options?: unknown;
}

/** Whether a program restarts after it exits. With `on-failure`, it restarts unless the exit code was 0. */
export type RestartPolicy = 'always' | 'on-failure' | 'never';

/** Describes one node in a cluster. */
export interface NodeSpec {
  /** Unique name, such as `n1`, `c2` or `master`. */
  readonly name: string;
  readonly program: AnyProgram;
  /** The options passed to `start`. Must be plain data. */
  readonly options: unknown;
  readonly clock?: NodeClockOptions;
  readonly disk?: DiskOptions;
  /** Whether to restart after `host.exit`. A node always restarts after a power loss. Default: `on-failure`. */
  readonly restart?: RestartPolicy;
  /** The node's processing capacity. By default it is unlimited, so each message is handled on arrival. */
  readonly capacity?: CapacityOptions;
  /** Named versions that a `kill` or `deploy` fault can start, to simulate rolling upgrades. */
  readonly versions?: Readonly<Record<string, ProgramVersion>>;
  /** Returns a value that changes with the node's role, term or session. `late-delivery` faults wait for a change. */
  readonly epoch?: (state: any) => number | string;
  /** Named events, such as winning an election, that can trigger a fault. */
  readonly moments?: Moments;
  /** Describes the node's behavior in words, for failure reports. */
  readonly narrator?: Narrator;
}

/** A simulated cluster: nodes, network, disks and properties. */
export interface WorldSpec {
  readonly nodes: readonly NodeSpec[];
  /** The nodes that use the system under test, and aren't part of it. Default: none. */
  readonly clients?: readonly NodeId[];
  readonly network: NetworkOptions;
  /** Default disk options. */
  readonly disk: DiskOptions;
  /** Whether a sync that saves one directory change also saves all earlier ones. Default: false. */
  readonly hasOrderedWrites?: boolean;
  /** Whether TCP delivers up to 64 KiB in one segment, as network cards with offloading do. Default: false. */
  readonly hasSegmentOffload?: boolean;
  /** Functions that find the node with each role when a fault starts. Returning undefined skips the fault. */
  readonly roles?: Readonly<Record<string, (view: WorldView) => NodeId | undefined>>;
  /** Limits how many nodes faults may damage or impair. A fault that exceeds the budget does not start. */
  readonly budget?: FaultBudget;
  readonly observer?: ObserverFactory;
  readonly harms?: Harms;
  /** Set if a check verifies the history against a model. */
  readonly historyUse?: HistoryUse | undefined;
  /** A cache key for each check. It is undefined if the check runs user code, which makes the run uncacheable. */
  readonly checkKeys?: readonly (string | undefined)[];
  /** If set, the run ignores violations that users wouldn't notice. Assertions on the `clients` nodes still count. */
  readonly onlyHarm?: boolean;
  readonly deadlines?: readonly Deadline[];
  readonly endRules?: EndRules;
  /**
   * Some runs end by healing a subset of the nodes while the rest stay faulty. This is the progress that the healed
   * nodes must then make. Required if `plan.liveness` is set.
   */
  readonly liveness?: LivenessDemand;
  /**
   * The start of the final fault-free period, or null if there isn't one. Planned changes to individual messages and
   * timers (`plan.interventions`) also stop applying at this time.
   */
  readonly quietFromMicros?: Micros | null;
}

/** Restarts all of a run's random streams from a new seed. */
export interface Reseed {
  /** When to reseed. Events at this exact time run first. */
  readonly atMicros: Micros;
  readonly seed: string;
}

/** The name by which a fault switches a node back to the program and options that it started the run with. */
export const ORIGINAL_VERSION = 'original';
