/** Decides which nodes a fault kind can affect, given what they are and what they did in a fault-free run. */
import type { FaultDefinition, FaultKind, NodeId } from '@barksim/sim-core';
import type { FaultPlan } from './fault-plan.ts';
import { supportsFault } from './fault-support.ts';
import type { FaultTargets } from './fault-targets.ts';
import { hasFeature, type SwarmCluster } from './kinds/drawing.ts';
import type { ActivityProfile } from './profile.ts';

type Nodes = Pick<FaultTargets, 'nodeCount' | 'servers' | 'ownServers' | 'groups' | 'nodeKinds'>;

export interface ProfiledScenario {
  readonly allowed: FaultPlan;
  readonly profile: ActivityProfile;
  readonly targets: Omit<FaultTargets, 'roles' | 'endMicros' | 'durationMicros'>;
}

const MESSAGE_KINDS: readonly FaultKind[] = ['loss', 'duplication', 'reorder', 'late-delivery'];

/** Whether this kind of fault means anything for these nodes. For example, only processes can be redeployed. */
export function isMeaningful(kind: FaultKind, nodes: Nodes): boolean {
  if (kind === 'deploy') return hasFeature(nodes, 'signals');
  if (kind === 'connection-reset') return hasFeature(nodes, 'connections');
  if (kind === 'partial-partition') return nodes.nodeCount > 2;
  if (kind !== 'lost-member') return true;
  return Object.values(nodes.groups).some((ids) => ids.length > 1 && nodes.servers.includes(ids[0]!));
}

/** Returns the servers that random faults of this kind may target. */
export function listTargets({ kind, family }: FaultDefinition, scenario: ProfiledScenario): NodeId[] {
  const { allowed, profile, targets } = scenario;
  const { servers, groups, ownServers } = targets;
  const supporting = servers.filter((id) => supportsFault(targets, id, kind));
  const among = (ids: readonly NodeId[]): NodeId[] => supporting.filter((id) => ids.includes(id));
  if (kind === 'clock-reset') return among(ownServers);
  if (allowed.namesKinds) return supporting;
  if (family === 'disks') return among(profile.diskUsers.flatMap((group) => groups[group] ?? []));
  if (family !== 'clocks' || kind === 'start-date') return supporting;
  // Users trust the clock of a ready-made server. Their own programs may only read theirs after a fault, as in a
  // takeover, so the fault-free run can't tell us which ones to skip.
  return allowed.on === undefined ? among(ownServers) : supporting;
}

/** Explains why a fault kind can't affect the scenario, or returns undefined if it may. */
export function explainFutility(kind: FaultKind, scenario: ProfiledScenario): string | undefined {
  const { allowed, profile, targets } = scenario;
  const definition = allowed.definitions.find((each) => each.kind === kind)!;
  const { family, needs } = definition;
  if (family === 'links' || family === 'partitions' || needs === 'connections') {
    if (!profile.usesNetwork) return 'no node sends anything';
    if (allowed.isDefault && MESSAGE_KINDS.includes(kind) && !profile.sendsDatagrams) return 'TCP hides them';
    if ((kind === 'reorder' || kind === 'late-delivery') && targets.isFifo) return '`orderedMessages` is set';
    const usesOnlyUdp = profile.sendsDatagrams && !profile.opensConnections;
    if (usesOnlyUdp && (needs === 'connections' || kind === 'dual-stack')) return 'no node opens a connection';
  }
  if (kind === 'lost-member' && allowed.maxLost === 0) {
    const isReplaceable = targets.memberGroups?.some(({ replaceable }) => replaceable.length > 0) === true;
    if (!isReplaceable || targets.awaitsFailovers !== true) return 'set `faults.atMost.lost`';
  }
  if (kind === 'deploy' && targets.deployed?.length === 0) return 'only your own programs get them';
  if (allowed.limitsClocks && kind === 'clock-jitter') return 'clock errors are bounded';
  if (kind === 'clock-step' && allowed.clockLimits.skewMicros === 0) return '`clockSkew` is 0';
  if (kind === 'clock-drift' && allowed.clockLimits.driftPpm === 0) return '`clockDriftPpm` is 0';
  if (kind === 'clock-reset' && !(allowed.allows('crash') && allowed.allowsOutages)) return 'they need `crash`';
  return listTargets(definition, scenario).length > 0 ? undefined : 'they apply to none of your programs';
}

/** Returns the groups of the user's own servers that can lose as many members as `atMost.lost` allows. */
export function findLosable({ maxLost: count }: FaultPlan, targets: Nodes): SwarmCluster['losable'] {
  const isTarget = (id: NodeId): boolean => targets.servers.includes(id) && targets.ownServers.includes(id);
  const groups = Object.values(targets.groups).filter((ids) => ids.length > count && ids.every(isTarget));
  return count > 0 && groups.length > 0 ? { groups, count } : undefined;
}
