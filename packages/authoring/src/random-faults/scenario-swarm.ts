/** Tailors the random faults to a scenario, based on its `faults` option and what its nodes did in a fault-free run. */
import type { Fault, FaultDefinition, FaultKind, NodeId, RandomStreams } from '@barksim/sim-core';
import { drawSwarmFaults, type SwarmException } from './draw-swarm-faults.ts';
import type { FaultPlan } from './fault-plan.ts';
import { supportsFault } from './fault-support.ts';
import type { FaultTargets } from './fault-targets.ts';
import { builtInKind } from './kinds/built-in.ts';
import { hasFeature } from './kinds/drawing.ts';
import { drawKind } from './kinds/generator.ts';
import type { ActivityProfile } from './profile.ts';
import type { CallTargeter } from './targeted-faults.ts';

interface SwarmScenario {
  readonly allowed: FaultPlan;
  readonly profile: ActivityProfile;
  readonly targeter: CallTargeter | undefined;
}

const ONLY_DATE_PPM = 330_000;
const ONE_GROUP_PPM = 500_000;
/** TCP hides these faults from programs, so they're only on by default for processes that use UDP. */
const DATAGRAM_FAULTS: readonly FaultKind[] = ['loss', 'duplication', 'reorder'];
/** Faults that only affect the wall clock, and don't change when timers fire. */
const WALL_CLOCK_KINDS: readonly FaultKind[] = ['clock-step', 'clock-slew', 'leap-second'];

export function drawScenarioSwarm(
  streams: RandomStreams,
  all: FaultTargets,
  scenario: SwarmScenario,
): readonly Fault[] {
  const { allowed, profile } = scenario;
  const cluster = { ...(allowed.isDefault ? drawVictims(streams, all) : all), trustsMonotonicClocks: false };
  // Restarts hide most date bugs, so if a program uses local time, some runs only change the start date.
  if (cluster.usesLocalTime === true && allowed.draws('start-date')) {
    const random = streams.stream('faults/only-date');
    if (random.chance(ONLY_DATE_PPM))
      return drawKind(builtInKind('start-date'), { random, cluster, at: 0, until: cluster.endMicros });
  }
  const { definitions } = allowed;
  return drawSwarmFaults(streams, {
    ...cluster,
    allowsKills: allowed.allowsKills,
    decisiveMicros: allowed.decisiveMicros(cluster, profile),
    definitions,
    exceptions: Object.fromEntries(definitions.map((each) => [each.kind, exceptionFor(each, cluster, scenario)])),
  });
}

/**
 * Sometimes restricts faults to one group of processes. A fault there can leave other processes in a bad state, such as
 * a hung call, and restarting them too would hide that.
 */
function drawVictims(streams: RandomStreams, targets: FaultTargets): FaultTargets {
  const { groups, servers, deployed = [] } = targets;
  const isCandidate = (id: NodeId): boolean => servers.includes(id) && hasFeature(targets, 'connections', id);
  const candidates = Object.values(groups).filter((ids) => ids.length > 0 && ids.every(isCandidate));
  if (candidates.length < 2) return targets;
  const random = streams.stream('faults/victims');
  if (!random.chance(ONE_GROUP_PPM)) return targets;
  const victims = random.pick(candidates);
  return { ...targets, servers: victims, deployed: deployed.filter(({ nodes }) => victims.includes(nodes[0]!)) };
}

function exceptionFor(
  definition: FaultDefinition,
  targets: FaultTargets,
  scenario: SwarmScenario,
): SwarmException | false {
  const { allowed, profile, targeter } = scenario;
  const { servers, groups } = targets;
  const kind = definition.kind as FaultKind;
  if (!isInSwarm(kind, targets, scenario)) return false;
  const supporting = servers.filter((id) => supportsFault(targets, id, kind));
  if (supporting.length === 0) return false;
  const writers = profile.diskUsers.flatMap((group) => groups[group] ?? []).filter((id) => supporting.includes(id));
  if (!allowed.namesKinds && isFutile(definition, profile, writers)) return false;
  const usual: SwarmException =
    kind === 'call-fault' ? { draw: ({ random, at }) => targeter!.drawOne(random, at) } : {};
  if (allowed.namesKinds || allowed.isDefault) return { ...usual, frequency: 'often', servers: supporting };
  // The scenario asked for all kinds, so only skip the ones that can't apply to it.
  if (definition.damagesDurable === true && allowed.mostDamaged(servers) === 0) return false;
  return definition.family === 'disks' ? { servers: writers } : usual;
}

function isInSwarm(kind: FaultKind, targets: FaultTargets, { allowed, profile }: SwarmScenario): boolean {
  if (!allowed.isDefault) return allowed.draws(kind);
  const isForDatagrams = profile.sendsDatagrams && DATAGRAM_FAULTS.includes(kind);
  const isDrawn = isForDatagrams ? !allowed.excludes(kind) : allowed.draws(kind);
  return isDrawn && allowed.steering?.isInSwarms(kind, targets) !== false;
}

/** Whether a fault kind only breaks something that the nodes never use. `writers` are the servers that use a disk. */
function isFutile(
  { kind, family, needs }: FaultDefinition,
  { usesNetwork, sendsDatagrams, opensConnections, readsWallClock }: ActivityProfile,
  writers: readonly NodeId[],
): boolean {
  if (family === 'disks') return writers.length === 0;
  const usesOnlyUdp = sendsDatagrams && !opensConnections;
  if (usesOnlyUdp && (needs === 'connections' || kind === 'dual-stack')) return true;
  if (family === 'links' || family === 'partitions' || needs === 'connections') return !usesNetwork;
  return WALL_CLOCK_KINDS.includes(kind as FaultKind) && !readsWallClock;
}
