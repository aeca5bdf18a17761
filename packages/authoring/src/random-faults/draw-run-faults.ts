/** Draws the faults of a run from the kinds that its scenario allows. `run-mix.ts` decides which sort of run it is. */
import {
  shuffled,
  type Fault,
  type Micros,
  type RandomStream,
  type RandomStreams,
  type Trigger,
} from '@barksim/sim-core';
import { drawTriggers } from './draw-triggers.ts';
import { drawFailovers, FAILOVER_KINDS } from './failovers.ts';
import { supportsFault } from './fault-support.ts';
import type { FaultTargets } from './fault-targets.ts';
import { drawOutageChains, OUTAGE_KINDS } from './outage-chains.ts';
import type { ActivityProfile } from './profile.ts';
import { mixOf, mixOfBlackBoxes, takeTurn, type RunMix } from './run-mix.ts';
import { drawScenarioSwarm } from './scenario-swarm.ts';
import type { AllowedFaults, RunTargets } from './steering.ts';
import { CallTargeter } from './targeted-faults.ts';

const RARE_MOMENTS_PER_RUN = 4;

/** Returns the sources of faults that a seed has. */
export function runMixOf(
  allowed: AllowedFaults,
  seed: string,
  { replicated = [], areBlackBoxes }: Pick<FaultTargets, 'replicated' | 'areBlackBoxes'>,
): RunMix {
  const kinds = [...FAILOVER_KINDS, ...(allowed.steering?.failoverKinds ?? [])];
  const hasFailovers = replicated.length > 0 && kinds.some((kind) => allowed.draws(kind));
  return (areBlackBoxes === true ? mixOfBlackBoxes : mixOf)(seed, hasFailovers);
}

export function drawRunFaults(
  streams: RandomStreams,
  allowed: AllowedFaults,
  targets: FaultTargets,
  profile: ActivityProfile,
): Fault[] {
  const { steering } = allowed;
  const runTargets = runTargetsOf(allowed, targets, profile);
  const targeter = allowed.draws('call-fault') ? new CallTargeter(runTargets) : undefined;
  const mix = runMixOf(allowed, streams.seed, targets);
  const random = streams.stream('faults/aims');
  let targeted: Fault[] = [];
  if ('turn' in mix) targeted = targeter?.drawRun(random, mix.turn) ?? [];
  if (mix.sort === 'failovers') targeted = drawFailoverRun(random, mix.place, allowed, runTargets);
  if (mix.sort === 'focus')
    targeted = steering?.drawFocus(random, takeTurn(steering.focuses, mix.place), runTargets) ?? [];
  if (targeted.length > 0 && mix.sort !== 'targeted-and-swarm') return targeted;
  return [...targeted, ...drawScenarioSwarm(streams, targets, { allowed, profile, targeter })];
}

function runTargetsOf(allowed: AllowedFaults, targets: FaultTargets, profile: ActivityProfile): RunTargets {
  // A program that survives a crash survives a kill too.
  const impliesKills = allowed.draws('crash') && !allowed.excludes('kill');
  return {
    ...targets,
    profile: { ...profile, timeouts: allowed.timeoutsOf(profile) },
    stops: (['pause', 'kill', 'crash'] as const).filter(
      (stop) => allowed.draws(stop) || (stop === 'kill' && impliesKills),
    ),
    proxyCodes: allowed.steering?.proxyCodes ?? [],
    stopsKnownNodes: allowed.limitsImpairment,
  };
}

/** `place` counts the runs with failovers. They take the sorts that the scenario can have in turn. */
function drawFailoverRun(random: RandomStream, place: number, allowed: AllowedFaults, targets: RunTargets): Fault[] {
  if (targets.areBlackBoxes === true)
    return drawOutageChains(random, place, {
      ...targets,
      members: random.pick(targets.replicated!),
      kinds: OUTAGE_KINDS.filter((kind) => allowed.draws(kind)),
      timeoutMicros: drawBlackBoxTimeout(random, allowed),
    });
  const kinds = FAILOVER_KINDS.filter((kind) => allowed.draws(kind));
  const sorts = allowed.steering!.listFailovers(targets);
  if (kinds.length > 0) sorts.unshift((stream, turn) => drawFailovers(stream, turn, kinds, targets));
  if (sorts.length === 0) return [];
  const { item: draw, turn } = takeTurn(sorts, place);
  return draw(random, turn);
}

function drawBlackBoxTimeout(random: RandomStream, allowed: AllowedFaults): Micros {
  return random.pick(allowed.timeoutsOf(allowed.steering!.describeBlackBoxes()));
}

export function drawBlackBoxTriggers(random: RandomStream, allowed: AllowedFaults, targets: FaultTargets): Trigger[] {
  const { servers } = targets;
  const { moments, rareMoments, progress, minUptimeMicros } = allowed.steering!.describeBlackBoxes();
  const rare = shuffled(random, rareMoments).slice(0, RARE_MOMENTS_PER_RUN);
  const timeoutMicros = drawBlackBoxTimeout(random, allowed);
  const triggers = drawTriggers(random, {
    nodes: servers,
    moments: [...moments, ...rare],
    progress,
    timeoutMicros,
    allows: (kind) => allowed.allowsInKit(kind) && servers.every((node) => supportsFault(targets, node, kind)),
  });
  // Each fault causes new log lines and messages. Without a break, those would start the next one at once.
  return triggers.map(({ calmMicros = 0, ...trigger }) => {
    const bootMicros = ['crash', 'kill'].includes(trigger.fault.kind) ? minUptimeMicros : 0;
    return { ...trigger, calmMicros: Math.max(calmMicros, bootMicros, timeoutMicros) };
  });
}
