/** A kit provides protocol-specific roles, faults and a narrator for a group of nodes. */
import {
  checkName,
  type FaultKind,
  type Micros,
  type Moments,
  type Narrator,
  type NodeId,
  type NodeKind,
} from '@barksim/sim-core';
import type { Role } from '../node-view.ts';
import type { Roster } from '../program.ts';
import type { TriggerOptions } from '../random-faults/draw-triggers.ts';
import type { Situation } from '../random-faults/situations.ts';

/** Everything that a check such as `raftKit` adds to a scenario, apart from the code that verifies properties. */
export interface Kit {
  /** The group whose nodes run the protocol. */
  readonly group: string;
  /** The protocol's roles, such as `leader`. The scenario's own roles take precedence. */
  readonly roles: Readonly<Record<string, Role>>;
  /** Returns a node's epoch, such as its Raft term. The group's own `epoch` takes precedence. */
  readonly epoch: (state: unknown) => number | string;
  /**
   * Creates the narrator that describes events in reports, unless the node group sets its own `narrator`. `own` is the
   * narrator that the node's program defines, if any.
   */
  narrate(servers: readonly NodeId[], own?: Narrator): Narrator;
  /** Returns a node's copy of the replicated log. Used even if the group supplies its own narrator. */
  readonly replica: NonNullable<Narrator['replica']>;
  /** The moments at which a trigger can start a fault, such as a node winning an election. */
  readonly moments: Moments;
  /** The protocol events, such as winning an election, that randomly generated faults can be set to start on. */
  readonly triggerMoments: Pick<TriggerOptions, 'moments' | 'progress'>;
  /** Returns how long a node waits before it considers a peer dead. */
  timeoutOf(cluster: Pick<KitCluster, 'timeouts' | 'endMicros'>): Micros;
  /** Whether the protocol is designed to stay safe under this kind of fault. */
  survives(kind: FaultKind): boolean;
  /** Returns the protocol's scripted fault sequences. A run skips any that need a disallowed fault kind. */
  listSituations(cluster: KitCluster): readonly Situation<undefined>[];
}

/** The information about a cluster that a kit needs to draw faults. */
export interface KitCluster {
  /** The nodes in the kit's group. */
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** All faults end by this time. */
  readonly endMicros: Micros;
  /** Whether the servers are Node.js or Linux processes rather than state machines. */
  readonly hasProcesses: boolean;
  /** Whether servers may stay down permanently. False if other checks or a workload might need them all. */
  readonly mayLoseServers: boolean;
  /** The timeouts that the nodes use, taken from `faults.timeouts` or measured in a fault-free run. */
  readonly timeouts: readonly Micros[];
}

/** The information about a run that a kit needs to check its properties. */
export interface KitRun {
  /** The nodes in the kit's group. Their ids are consecutive. */
  readonly servers: readonly NodeId[];
  /** The time by which all faults have ended. Null if they never end. */
  readonly faultsEndMicros: Micros | null;
  /** Whether this is an exhaustive search. States then arrive in arbitrary order, so the observer must be stateless. */
  readonly isExplored: boolean;
  /** Whether the nodes are processes, which send raw bytes and may handle a message many events after it arrives. */
  readonly hasProcesses: boolean;
  /** Whether node states are parsed from log output. */
  readonly viewsArePrinted: boolean;
  /** Whether node states may be stale or skip intermediate states. That's always true of printed ones. */
  readonly viewsLag: boolean;
}

export function areProcesses(servers: readonly NodeId[], kinds: readonly NodeKind[]): boolean {
  return servers.some((id) => kinds[id]?.features.includes('connections'));
}

/** Returns the nodes in the kit's group. Throws ContractError if the scenario has no such group. */
export function serversOf({ group }: Pick<Kit, 'group'>, { groups }: Roster): readonly NodeId[] {
  checkName(group, Object.keys(groups), `group '${group}' in the kit`);
  return groups[group]!;
}
