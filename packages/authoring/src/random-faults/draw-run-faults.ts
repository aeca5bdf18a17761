/** Generates a run's random faults, both timed and event-driven, from the kinds that its scenario allows. */
import {
  shuffled,
  stopsCaller,
  type DrawPurpose,
  type Fault,
  type FaultKind,
  type Micros,
  type RandomStream,
  type RandomStreams,
  type Rounds,
  type RoundScope,
  type Trigger,
} from '@barksim/sim-core';
import type { SurvivorOptions } from './draw-survivors.ts';
import { drawsTriggers, drawTriggers } from './draw-triggers.ts';
import { drawFailovers, FAILOVER_KINDS } from './failovers.ts';
import type { FaultPlan } from './fault-plan.ts';
import { supportsFault } from './fault-support.ts';
import type { FaultTargets } from './fault-targets.ts';
import { drawAtBoot, drawUnprofiled } from './file-faults.ts';
import { listFailovers } from './focused/client-failovers.ts';
import { drawFocusedRun, FOCUSES, type FocusOptions } from './focused/focused-runs.ts';
import { drawOutageChains, OUTAGE_KINDS } from './outage-chains.ts';
import type { ActivityProfile } from './profile.ts';
import { mixOf, mixOfBlackBoxes, takeTurn, type RunMix } from './run-mix.ts';
import { drawScenarioSwarm } from './scenario-swarm.ts';
import { pickSituations } from './situations.ts';
import type { KnownProtocol } from './steering.ts';
import { CallTargeter } from './targeted-faults.ts';

const RARE_MOMENTS_PER_RUN = 4;
/** The share of state machine runs that get rounds of faults (see `drawRounds`). */
const ROUNDS_PPM = 667_000;
/** Caps `Plan.rounds` for Node.js processes, which are slow to boot, because each round of faults may restart nodes. */
const MAX_PROCESS_ROUNDS = 30;
/** Probability that a real server's faults are triggered by its I/O and output rather than by its protocol state. */
const BLACK_BOX_TRIGGERS_PPM = 250_000;

/** The share of runs with a fault at the first boot. It's over before the others start, so it can't mask them. */
const AT_BOOT_PPM = 500_000;
/** The share of runs with a fault on a file operation that the profiling run didn't make. */
const UNPROFILED_PPM = 250_000;

interface RunOptions {
  readonly allowed: FaultPlan;
  readonly targets: FaultTargets;
  readonly profile: ActivityProfile;
  readonly protocol: KnownProtocol | undefined;
  readonly survivors: SurvivorOptions;
  /** Returns the nodes, fault kinds and time span allowed for `Plan.rounds`, or undefined if rounds aren't allowed. */
  readonly findRoundScope: () => RoundScope | undefined;
}

/** Returns a seed's fault strategy, such as mixing faults at random or targeting specific calls. */
export function runMixOf(allowed: FaultPlan, seed: string, targets: Partial<FaultTargets>): RunMix {
  const { replicated = [], areBlackBoxes, hasFileCalls = false, servers = [], peers = servers } = targets;
  const kinds = [...FAILOVER_KINDS, 'lost-member'] as const;
  const hasFailovers = replicated.length > 0 && kinds.some((kind) => allowed.draws(kind));
  if (areBlackBoxes === true) return mixOfBlackBoxes(seed, hasFailovers, hasFileCalls);
  // A kit's situations already test what calm runs would.
  return mixOf(seed, hasFailovers, allowed.isDefault && !allowed.hasKit && peers.length > 1);
}

export function drawRunFaults(
  streams: RandomStreams,
  run: RunOptions,
  purpose: DrawPurpose,
): { timed: Fault[]; triggers: Trigger[]; rounds: Rounds | undefined } {
  const { allowed, targets, profile, protocol } = run;
  const random = streams.stream('faults/triggers');
  const mix = runMixOf(allowed, streams.seed, targets);
  const blackBoxSort = targets.areBlackBoxes ? mix.sort : undefined;
  const hasTriggers = blackBoxSort === undefined ? drawsTriggers(random, purpose) : blackBoxSort === 'triggers';
  const triggers = hasTriggers ? drawRunTriggers(random, run) : [];
  const rounds = drawRounds(streams, mix, run);
  // Rounds achieve little without partitions, and stop advancing once a protocol without timers goes idle.
  const hasPartitions = rounds !== undefined && rounds.nodes.length > 1 && rounds.kinds.includes('partition');
  const mayBeAlone = triggers.length > 0 || (hasPartitions && profile.timers.length > 0);
  // Timed faults often disrupt the states that triggers and rounds create, but some bugs need both.
  const isAlone = mayBeAlone && random.chance(500_000);
  // Consecutive seeds work through all the calls, so skipping a targeted run would leave some untested.
  const hasTimed = !isAlone || ('turn' in mix && allowed.draws('call-fault'));
  const timed = hasTimed ? drawTimedFaults(streams, mix, run) : [];
  if (protocol !== undefined && !isAlone && blackBoxSort !== 'failovers' && mix.sort !== 'calm') {
    const situations = pickSituations(streams, protocol.situations, undefined);
    timed.push(
      ...situations.filter((faults) => faults.flatMap(kindsNeededFor).every((kind) => protocol.allows(kind))).flat(),
    );
  }
  return { timed, triggers, rounds };
}

/**
 * Draws the faults on file operations that the other strategies can't reach. A fault at the first boot ends at
 * `bootMicros`, and the other one lasts for the fault period.
 */
export function drawFileFaults(
  streams: RandomStreams,
  run: RunOptions,
  bootMicros: Micros,
): { atBoot: Fault[]; unprofiled: Fault[] } {
  const random = streams.stream('faults/files');
  const isAllowed = run.allowed.draws('call-fault') && runMixOf(run.allowed, streams.seed, run.targets).sort !== 'calm';
  const draws = (ppm: number): boolean => isAllowed && random.chance(ppm);
  return {
    atBoot: draws(AT_BOOT_PPM) ? drawAtBoot(random, runTargetsOf(run), bootMicros) : [],
    unprofiled: draws(UNPROFILED_PPM) ? drawUnprofiled(random, runTargetsOf(run)) : [],
  };
}

/** A `call-fault` may only stop a node in ways that the scenario allows. */
function kindsNeededFor(fault: Fault): FaultKind[] {
  return fault.kind === 'call-fault' && stopsCaller(fault.action) ? [fault.kind, fault.action] : [fault.kind];
}

/** Picks faults that start on events such as elections. Only possible for real servers and known protocols. */
function drawRunTriggers(random: RandomStream, { allowed, targets, protocol }: RunOptions): Trigger[] {
  if (targets.areBlackBoxes && (protocol === undefined || random.chance(BLACK_BOX_TRIGGERS_PPM)))
    return drawBlackBoxTriggers(random, allowed, targets);
  return protocol === undefined ? [] : drawTriggers(random, protocol);
}

/**
 * Decides whether the run gets successive rounds of faults, each forcing a different majority to take over. Rounds
 * apply to state machines, and to Node.js processes that talk to each other.
 */
function drawRounds(streams: RandomStreams, mix: RunMix, { targets, findRoundScope }: RunOptions): Rounds | undefined {
  const scope = targets.peers?.length === 0 || mix.sort === 'calm' ? undefined : findRoundScope();
  if (scope === undefined) return undefined;
  const random = streams.stream('faults/rounds');
  const hasProcesses = targets.peers !== undefined;
  // With processes, most other fault strategies set up a specific situation, which rounds would spoil.
  const hasRounds = hasProcesses ? mix.sort === 'targeted-and-swarm' : random.chance(ROUNDS_PPM);
  if (!hasRounds) return undefined;
  return { ...scope, style: random.next() >>> 0, ...(hasProcesses && { count: MAX_PROCESS_ROUNDS }) };
}

function drawTimedFaults(streams: RandomStreams, mix: RunMix, run: RunOptions): Fault[] {
  const { allowed, targets, profile } = run;
  const runTargets = runTargetsOf(run);
  const targeter = allowed.draws('call-fault') ? new CallTargeter(runTargets) : undefined;
  const random = streams.stream('faults/aims');
  let targeted: Fault[] = [];
  if ('turn' in mix) targeted = targeter?.drawRun(random, mix.turn) ?? [];
  if (mix.sort === 'failovers') targeted = drawFailoverRun(random, mix.place, allowed, runTargets);
  if (mix.sort === 'focus' && allowed.steering !== undefined)
    targeted = drawFocusedRun(random, takeTurn(FOCUSES, mix.place), runTargets);
  if (targeted.length > 0 && mix.sort !== 'targeted-and-swarm') return targeted;
  return [
    ...targeted,
    ...drawScenarioSwarm(streams, targets, { allowed, profile, targeter, isCalm: mix.sort === 'calm' }),
  ];
}

function runTargetsOf({ allowed, targets, profile, survivors }: RunOptions): FocusOptions {
  // Among black boxes, all other calls are the test's own.
  const calls = profile.calls.filter(({ medium }) => medium === 'file' || targets.hasFileCalls !== true);
  return {
    ...targets,
    profile: { ...profile, calls, timeouts: allowed.timeoutsOf(profile) },
    stops: (['pause', 'kill', 'crash'] as const).filter((stop) =>
      stop === 'kill' ? allowed.allowsKills : allowed.draws(stop),
    ),
    survivors,
    proxyCodes: allowed.steering?.proxyCodes ?? [],
    stopsKnownNodes: allowed.limitsImpairment,
    dependencies: targets.dependencies ?? [],
    definitions: allowed.definitions,
    draws: (kind) => allowed.draws(kind) && (kind !== 'lost-member' || targets.awaitsFailovers === true),
    keepsMessages: allowed.excludes('loss'),
    clockLimits: allowed.clockLimits,
    trustsMonotonicClocks: false,
  };
}

/** Cycles through the types of failover run that the scenario supports. `place` counts the earlier failover runs. */
function drawFailoverRun(random: RandomStream, place: number, allowed: FaultPlan, targets: FocusOptions): Fault[] {
  if (targets.areBlackBoxes === true)
    return drawOutageChains(random, place, {
      ...targets,
      members: random.pick(targets.replicated!),
      kinds: OUTAGE_KINDS.filter((kind) => allowed.draws(kind)),
      timeoutMicros: drawBlackBoxTimeout(random, allowed),
    });
  const kinds = FAILOVER_KINDS.filter((kind) => allowed.draws(kind));
  const sorts = listFailovers({ ...targets, memberGroups: targets.memberGroups! });
  if (kinds.length > 0) sorts.unshift((stream, turn) => drawFailovers(stream, turn, kinds, targets));
  if (sorts.length === 0) return [];
  const { item: draw, turn } = takeTurn(sorts, place);
  return draw(random, turn);
}

function drawBlackBoxTimeout(random: RandomStream, allowed: FaultPlan): Micros {
  return random.pick(allowed.timeoutsOf(allowed.steering!.describeBlackBoxes()));
}

function drawBlackBoxTriggers(random: RandomStream, allowed: FaultPlan, targets: FaultTargets): Trigger[] {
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
  // Each fault causes new log lines and messages, which would immediately trigger another without a cooldown.
  return triggers.map(({ calmMicros = 0, ...trigger }) => {
    const bootMicros = ['crash', 'kill'].includes(trigger.fault.kind) ? minUptimeMicros : 0;
    return { ...trigger, calmMicros: Math.max(calmMicros, bootMicros, timeoutMicros) };
  });
}
