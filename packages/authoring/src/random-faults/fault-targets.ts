/** Describes what a scenario's random faults can target. The `services` package fills in the optional fields. */
import type { Micros, NodeId } from '@barksim/sim-core';
import type { SwarmCluster } from './kinds/drawing.ts';

/** The facts about a cluster that are needed to draw its faults. */
export interface FaultTargets extends Omit<SwarmCluster, 'trustsMonotonicClocks'> {
  /** The servers that run the user's own code, as opposed to ready-made servers such as Redis. */
  readonly ownServers: readonly NodeId[];
  /** Whether all links keep messages in order. */
  readonly isFifo: boolean;
  /** The nodes in each group. */
  readonly groups: Readonly<Record<string, readonly NodeId[]>>;
  /** Sets of nodes that can take over from each other. Each set includes at least one node from `servers`. */
  readonly replicated?: readonly (readonly NodeId[])[];
  /** Whether all nodes except clients and stubs are black boxes: programs that barksim can't see inside. */
  readonly areBlackBoxes?: boolean;
  /** Whether a `call-fault` can target the file operations of those black boxes. */
  readonly hasFileCalls?: boolean;
  /** The user's Node.js processes that talk to each other. Undefined if the scenario has only state machines. */
  readonly peers?: readonly NodeId[];
  /** Whether any program uses a time zone other than UTC. */
  readonly usesLocalTime?: boolean;
  /** The run's duration. It caps the timeouts that fault durations are based on. */
  readonly durationMicros: Micros;
  /** The groups that the user's programs connect to. */
  readonly dependencies?: readonly Dependency[];
  /** The nodes in `replicated`, grouped by their entry in the scenario's `nodes` option. */
  readonly memberGroups?: readonly MemberGroup[];
  readonly longTimers?: LongTimers | undefined;
  /** The group that runs the scenario's workload. */
  readonly testGroup?: string;
  /** Whether the run waits for a failover to finish. If not, no member is lost permanently. */
  readonly awaitsFailovers?: boolean;
}

/** A group of processes that other nodes connect to. */
export interface Dependency {
  readonly nodes: readonly NodeId[];
  readonly callers: readonly NodeId[];
}

/** A scenario group whose nodes belong to a replicated server, such as a database's replicas. */
export interface MemberGroup {
  readonly nodes: readonly NodeId[];
  /** All nodes in the same replicated system, including those in other groups, such as Redis and its Sentinels. */
  readonly members: readonly NodeId[];
  /** The subset of `nodes` that can fail permanently without taking the service down. */
  readonly replaceable: readonly NodeId[];
  /** The nodes outside the replicated server that connect to this group, including the test process. */
  readonly clients: readonly NodeId[];
}

/** Timers that fire after most runs have ended. Times are relative to the end of setup. */
export interface LongTimers {
  /** When each timer first fires, in ascending order. Only includes timers that a run can afford to wait for. */
  readonly dueMicros: readonly Micros[];
  /** The source locations, such as `src/jobs.ts:7`, of timers that would fire too late for a run to wait for them. */
  readonly unreached: readonly string[];
  /**
   * The most virtual time that a run may spend waiting for a timer. Shorter for busy systems, which simulate slowly.
   */
  readonly affordableMicros: Micros;
}
