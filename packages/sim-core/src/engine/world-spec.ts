/** The specification of a world: its nodes, network, disks and properties. `Scenario.build` returns one. */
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
  /** Drift of both clocks. Positive: they run fast. */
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
  /** Service times of single message types. */
  readonly serviceByType?: Readonly<Record<string, DelayShape>>;
}

/** Another version of a node's program. */
export interface ProgramVersion {
  readonly program: AnyProgram;
  /** Default: the options of the node. */
  readonly options?: unknown;
}

/** Whether a program boots again after it has exited. `on-failure`: unless the exit code was 0. */
export type RestartPolicy = 'always' | 'on-failure' | 'never';

/** A node of a cluster. */
export interface NodeSpec {
  /** Unique name, such as `n1`, `c2` or `master`. */
  readonly name: string;
  readonly program: AnyProgram;
  /** Passed to `start`. Plain data. */
  readonly options: unknown;
  readonly clock?: NodeClockOptions;
  readonly disk?: DiskOptions;
  /** Applies to `host.exit`. A power failure restarts the node in any case. Default: `on-failure`. */
  readonly restart?: RestartPolicy;
  /** Default: unlimited. Each message is handled when it arrives. */
  readonly capacity?: CapacityOptions;
  /** Versions that a `restart-as` fault can start, by name. For rolling upgrades. */
  readonly versions?: Readonly<Record<string, ProgramVersion>>;
  /** Returns a value that changes with the node's role, term or session. `late-delivery` faults wait for a change. */
  readonly epoch?: (state: any) => number | string;
  /** The named moments that triggers can wait for. */
  readonly moments?: Moments;
  /** Describes the node in the story of a failure. */
  readonly narrator?: Narrator;
}

/** A simulated cluster: nodes, network, disks and properties. */
export interface WorldSpec {
  readonly nodes: readonly NodeSpec[];
  readonly network: NetworkOptions;
  /** Default disk options. */
  readonly disk: DiskOptions;
  /**
   * Finds the node that has a role when a fault starts. The fault does not start if the function returns undefined.
   */
  readonly roles?: Readonly<Record<string, (view: WorldView) => NodeId | undefined>>;
  /** Limits how many nodes faults may damage or impair. A fault that exceeds the budget does not start. */
  readonly budget?: FaultBudget;
  readonly observer?: ObserverFactory;
  readonly harms?: Harms;
  /** Identifies each of the scenario's checks in the key of a cached run, unless the check has the user's code. */
  readonly checkKeys?: readonly (string | undefined)[];
  /** Set if the run ignores violations without harm. The assertions of these nodes still count. */
  readonly onlyHarm?: { readonly clients: readonly NodeId[] };
  readonly deadlines?: readonly Deadline[];
  readonly endRules?: EndRules;
  /** Property of the liveness phase. Required if the plan has one. */
  readonly liveness?: LivenessDemand;
  /** From this time on, some properties expect a run without faults, so interventions have no effect. Null: never. */
  readonly quietFromMicros?: Micros | null;
}

/** Starts all random streams of a run again. */
export interface Reseed {
  /** After the events at this time. */
  readonly atMicros: Micros;
  readonly seed: string;
}
