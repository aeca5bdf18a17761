/** Works out which services random faults can target, based on the scenario's options and its profiling run. */
import type { Cluster, Dependency, FaultPlan, FaultTargets, MemberGroup } from '@barksim/authoring/internal';
import type { FaultKind, NodeId } from '@barksim/sim-core';
import { findBlackBoxClusters } from '../../profile/election-timeout.ts';
import type { ServiceProfile } from '../../profile/learn-profile.ts';
import { findReplicated, groupsWith, withoutReadyMade, type GroupPath, type Traffic } from '../../profile/traffic.ts';
import { TEST_NODE } from '../../workload/planned-steps.ts';

/** A replicated server whose nodes can fail over to each other. */
export interface ReplicatedProgram {
  /** Returns the nodes whose clients could fail over to another node. A run may lose at most one of them. */
  listReplaceable(group: string, cluster: Pick<Cluster, 'roster' | 'programs'>): readonly NodeId[];
}

/** A real server whose arguments, variables or files may contain IP addresses. */
export interface ConfiguredProgram {
  /** Returns the nodes whose address is in the group's configuration, so that a deploy mustn't change it. */
  listFixedHosts(group: string, roster: Cluster['roster']): readonly string[];
}

const OBSERVED_KINDS: readonly FaultKind[] = [
  'deploy',
  'idle-drop',
  'refused-connections',
  'clock-step',
  'start-date',
  'stalls',
  'dead-connection',
];

/** Whether the fault targets depend on what the nodes did in the profiling run. */
export function needsProfile(faults: FaultPlan, cluster: Cluster): boolean {
  const hasProcesses = groupsWith('signals', cluster).length > 0;
  return faults.isDefault || (hasProcesses && OBSERVED_KINDS.some((kind) => faults.allows(kind)));
}

/** Returns the sets of replicated servers in which faults may take down a member. */
export function findFailoverTargets(
  { on }: FaultPlan,
  { traffic, contacts }: ServiceProfile,
  cluster: Cluster,
): NodeId[][] {
  const servers = cluster.serversByGroup(on).flat();
  const sets = cluster.hasOnlyBlackBoxes ? findBlackBoxClusters(contacts, cluster) : findReplicated(traffic, cluster);
  return sets.filter((members) => members.some((node) => servers.includes(node)));
}

export function findMemberGroups(
  replicated: readonly (readonly NodeId[])[],
  { paths }: Traffic,
  cluster: Cluster,
): MemberGroup[] {
  const { groups } = cluster.roster;
  const replaceable = Object.entries(cluster.programs).flatMap(
    ([group, program]) => (program as Partial<ReplicatedProgram>).listReplaceable?.(group, cluster) ?? [],
  );
  return Object.entries(groups).flatMap(([group, nodes]) => {
    const members = replicated.find((each) => each.includes(nodes[0]!));
    if (members === undefined) return [];
    return {
      nodes,
      members,
      replaceable: nodes.filter((node) => replaceable.includes(node)),
      clients: callersOf(group, paths, cluster).filter((node) => !members.includes(node)),
    };
  });
}

/** Returns the user's Node.js processes that call each other, either within a group or both ways between two groups. */
export function findPeers({ on }: FaultPlan, contacts: readonly GroupPath[], cluster: Cluster): NodeId[] {
  const paths = withoutReadyMade(contacts, cluster);
  const mutual = paths.filter(([from, to]) => paths.some((back) => back[0] === to && back[1] === from));
  const groups = new Set(mutual.flat());
  const servers = cluster.serversByGroup(on).flat();
  const peers = servers.filter((id) => groups.has(cluster.groupOf(id)) && cluster.nodeKinds[id]!.isBlackBox !== true);
  return peers.length > 1 ? peers : [];
}

/** Finds fault targets in the profiled traffic. It tracks groups, not nodes, because group sizes can vary by run. */
export function findTrafficTargets(faults: FaultPlan, traffic: Traffic, cluster: Cluster): Partial<FaultTargets> {
  // Users don't redeploy an off-the-shelf server such as Redis, and they trust its clock.
  const own = faults.on ?? (cluster.serverGroups ?? []).filter((group) => !cluster.offTheShelfGroups.includes(group));
  const readers = own.filter((group) => traffic.timeZones[group]?.[0] !== undefined);
  return {
    deployed: cluster.deployedGroups(own),
    fixedAddresses: findFixedAddresses(cluster),
    paths: faults.allows('idle-drop') ? findPaths(traffic, cluster) : [],
    dependencies: findDependencies(traffic, cluster),
    dateReaders: readers.flatMap((group) => cluster.roster.groups[group] ?? []),
  };
}

function findFixedAddresses({ programs, roster }: Cluster): NodeId[] {
  return Object.entries(programs)
    .flatMap(([group, program]) => (program as Partial<ConfiguredProgram>).listFixedHosts?.(group, roster) ?? [])
    .map((name) => roster.names.indexOf(name));
}

/** Finds changes such as daylight saving time in the zones in use, so that a run can start just before one. */
export function findDateTargets(timeZones: Traffic['timeZones'], { nodeKinds }: Cluster): Partial<FaultTargets> {
  const zones = [...new Set(Object.values(timeZones).flat())];
  return {
    dateChanges: [...new Set(nodeKinds)].flatMap((kind) => zones.flatMap((zone) => kind.findDateChanges?.(zone) ?? [])),
    usesLocalTime: zones.some((zone) => zone !== 'UTC'),
  };
}

/** Finds the node groups that the user's programs call. Calls from the test or a built-in server don't count. */
function findDependencies(traffic: Traffic, cluster: Cluster): Dependency[] {
  const paths = traffic.paths.filter(([from]) => from !== TEST_NODE && !cluster.offTheShelfGroups.includes(from));
  return groupsWith('connections', cluster)
    .map((group) => ({ nodes: cluster.roster.groups[group]!, callers: callersOf(group, paths, cluster) }))
    .filter(({ callers }) => callers.length > 0);
}

function callersOf(group: string, paths: readonly GroupPath[], { roster }: Cluster): NodeId[] {
  return paths.flatMap(([from, to]) => (to === group ? (roster.groups[from] ?? []) : []));
}

function findPaths({ paths, idlePaths }: Traffic, cluster: Cluster): NonNullable<FaultTargets['paths']> {
  const { groups } = cluster.roster;
  return withoutReadyMade(paths, cluster).flatMap(([from, to]) => {
    const nodes = groups[from] ?? [];
    const peers = groups[to] ?? [];
    const staysIdle = idlePaths.some((path) => path[0] === from && path[1] === to);
    return peers.length === 0 ? [] : nodes.map((node) => ({ node, peers, staysIdle }));
  });
}
