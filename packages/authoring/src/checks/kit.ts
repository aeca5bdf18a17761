/** A kit gives a group of nodes what its protocol needs for testing: roles, faults and words for stories. */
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

/** The parts that a check such as `raftKit` adds to a scenario besides its observer. */
export interface Kit {
  /** The group whose nodes run the protocol. */
  readonly group: string;
  /** The roles of the scenario take precedence. */
  readonly roles: Readonly<Record<string, Role>>;
  /** The `epoch` of the group takes precedence. */
  readonly epoch: (state: unknown) => number | string;
  /** The `narrator` of the group takes precedence. `own` is the narrator of the program, if it has one. */
  narrate(servers: readonly NodeId[], own?: Narrator): Narrator;
  /** Becomes part of the narrator, also if the group has its own. */
  readonly replica: NonNullable<Narrator['replica']>;
  /** The moments of its nodes, at which triggers start faults. */
  readonly moments: Moments;
  /** The moments that triggers are drawn for. */
  readonly triggerMoments: Pick<TriggerOptions, 'moments' | 'progress'>;
  /** Returns the time after which its nodes give up on another one. */
  timeoutOf(cluster: Pick<KitCluster, 'timeouts' | 'endMicros'>): Micros;
  /** Whether the protocol stays safe under this kind of fault, among those that triggers and rounds use. */
  survives(kind: FaultKind): boolean;
  /** Replaces the kinds of faults of a scenario that names none. */
  readonly defaultFaults?: readonly FaultKind[];
  /** Returns the situations to pick from. A run skips any that need a fault kind that the scenario doesn't allow. */
  listSituations(cluster: KitCluster): readonly Situation<undefined>[];
}

/** The cluster, as far as the faults of a kit depend on it. */
export interface KitCluster {
  /** The nodes of the group. */
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** All faults end by this time. */
  readonly endMicros: Micros;
  /** Whether the servers are processes. */
  readonly hasProcesses: boolean;
  /** Whether servers may stay down forever. Other checks than the kit, and a driver, may need all of them. */
  readonly mayLoseServers: boolean;
  /** The timeouts of the nodes. */
  readonly timeouts: readonly Micros[];
}

/** The run, as far as the properties of a kit depend on it. */
export interface KitRun {
  /** The nodes of the group. Their ids are consecutive. */
  readonly servers: readonly NodeId[];
  /** The time by which all faults have ended. Null if they never end. */
  readonly faultsEndMicros: Micros | null;
  /** Whether the observer gets the states of an exhaustive search, in no order. It must then remember nothing. */
  readonly isExplored: boolean;
  /** Whether the nodes are processes. They send bytes, and may handle a message many events after its delivery. */
  readonly hasProcesses: boolean;
  /** Whether the nodes only print their states. Each view was true once, but may come late, and skip others. */
  readonly viewsLag: boolean;
}

export function areProcesses(servers: readonly NodeId[], kinds: readonly NodeKind[]): boolean {
  return servers.some((id) => kinds[id]?.features.includes('connections'));
}

/** Returns the nodes of the kit's group. Throws ContractError if the scenario has no such group. */
export function serversOf({ group }: Pick<Kit, 'group'>, { groups }: Roster): readonly NodeId[] {
  checkName(group, Object.keys(groups), `group '${group}' in the kit`);
  return groups[group]!;
}
