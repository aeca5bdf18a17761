/** Tailors the random faults to a scenario, based on its `faults` option and what its nodes did in a fault-free run. */
import type { Fault, FaultKind, Micros, NodeId, RandomStream, RandomStreams } from '@barksim/sim-core';
import { fitClockFaults, sizeClockFaults } from './clock-limits.ts';
import { findFrequency } from './default-faults.ts';
import { drawSwarmFaults, type SwarmException } from './draw-swarm-faults.ts';
import type { FaultPlan } from './fault-plan.ts';
import type { FaultTargets } from './fault-targets.ts';
import { explainFutility, findLosable, listTargets } from './fault-uses.ts';
import { builtInKind } from './kinds/built-in.ts';
import { hasFeature } from './kinds/drawing.ts';
import { drawKind, type DrawableKind } from './kinds/generator.ts';
import type { ActivityProfile } from './profile.ts';
import type { CallTargeter } from './targeted-faults.ts';

interface SwarmScenario {
  readonly allowed: FaultPlan;
  readonly profile: ActivityProfile;
  readonly targeter: CallTargeter | undefined;
  /** Whether the run has few outages. See `DefaultFault.frequencies`. */
  readonly isCalm: boolean;
}

const ONLY_DATE_PPM = 330_000;
const ONE_GROUP_PPM = 500_000;
/** More partitions would leave too little of a calm run's fault period for each. */
const MAX_CALM_PARTITIONS = 4;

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
  const profiled = { ...scenario, targets: cluster };
  let faults = drawSwarmFaults(streams, {
    ...cluster,
    ...sizeClockFaults(allowed.clockLimits, cluster),
    // Few systems promise that an old version can read a newer one's data.
    ...(allowed.isDefault && { versions: [] }),
    losable: findLosable(allowed, cluster),
    allowsKills: allowed.allowsKills,
    decisiveMicros: allowed.decisiveMicros(cluster, profile),
    definitions,
    exceptions: Object.fromEntries(definitions.map((each) => [each.kind, exceptionFor(each, profiled)])),
  });
  if (scenario.isCalm && allowed.isDefault)
    faults = spreadPartitions(streams.stream('faults/calm-partitions'), faults, cluster.endMicros);
  return fitClockFaults(streams.stream('faults/clock-limits'), faults, allowed.clockLimits, cluster);
}

/**
 * Gives each one-way or partial partition its own share of the fault period, as Jepsen's nemesis does. These partitions
 * do harm by leaving nodes partly connected for several timeouts, and overlapping ones often add up to a complete one.
 */
function spreadPartitions(random: RandomStream, faults: readonly Fault[], endMicros: Micros): Fault[] {
  const isPartition = (fault: Fault) => fault.kind === 'one-way-partition' || fault.kind === 'partial-partition';
  const partitions = faults.filter(isPartition).slice(0, MAX_CALM_PARTITIONS);
  const spread = partitions.map(({ healSpreadMicros: _healSpreadMicros, ...partition }, position) => {
    const shareMicros = Math.floor(endMicros / partitions.length);
    const healedMicros = random.int(0, Math.floor(shareMicros / 3));
    return { ...partition, at: position * shareMicros + healedMicros, until: (position + 1) * shareMicros };
  });
  return [...faults.filter((fault) => !isPartition(fault)), ...spread].sort((left, right) => left.at - right.at);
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
  definition: DrawableKind,
  scenario: SwarmScenario & { readonly targets: FaultTargets },
): SwarmException | false {
  const { allowed, targets, targeter, isCalm } = scenario;
  const kind = definition.kind as FaultKind;
  if (!allowed.draws(kind)) return false;
  if (allowed.isDefault && allowed.steering?.isInSwarms(kind, targets) === false) return false;
  const servers = listTargets(definition, scenario);
  if (servers.length === 0 || (!allowed.namesKinds && explainFutility(kind, scenario) !== undefined)) return false;
  const usual: SwarmException =
    kind === 'call-fault' ? { draw: ({ random, at }) => targeter!.drawOne(random, at) } : {};
  if (allowed.namesKinds) return { ...usual, frequency: 'often', servers };
  if (allowed.isDefault) {
    const frequency = findFrequency(kind, isCalm);
    return frequency !== 'never' && { ...usual, frequency, servers };
  }
  // The scenario asked for all kinds, so only skip the ones that can't apply to it.
  if (definition.damagesDurable === true && allowed.mostDamaged(targets.servers) === 0) return false;
  return { ...usual, servers };
}
