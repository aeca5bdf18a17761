/** Draws the plan of a seed: its settings, the work of a driver, faults, and triggers or rounds. */
import {
  ContractError,
  SECOND,
  type DrawPurpose,
  type FaultKind,
  type Micros,
  type Plan,
  type RandomStream,
  type RandomStreams,
  type Rounds,
  type Trigger,
} from '@barksim/sim-core';
import { areProcesses, serversOf, type Kit, type KitCluster } from '../checks/kit.ts';
import { drawsPhase, withPhase } from '../checks/liveness.ts';
import { drawClientMix } from '../clients/client-mix.ts';
import type { Definition } from '../definition.ts';
import { drawBlackBoxTriggers, drawRunFaults, runMixOf } from '../random-faults/draw-run-faults.ts';
import { isAllowedInKit, roundScopeOf } from './round-scope.ts';
import { moveFaults } from '../simplifications.ts';
import { drawsTriggers, drawTriggers } from '../random-faults/draw-triggers.ts';
import type { FaultTargets } from '../random-faults/fault-targets.ts';

interface GuidedCluster extends KitCluster {
  readonly kit: Kit;
}

const LATE_CALLS: Micros = 4 * SECOND;
/** The share of a state machine's runs that have rounds. */
const ROUNDS_PPM = 667_000;
/** Rounds restart nodes, and a process takes long to boot. */
const MAX_PROCESS_ROUNDS = 30;
/** A kit doesn't see a black box's syncs and replies, so this share of the runs with triggers still targets those. */
const BLACK_BOX_TRIGGERS_PPM = 250_000;

export function drawPlan(definition: Definition, streams: RandomStreams, purpose: DrawPurpose): Plan {
  definition.sample();
  const { requiresFaults: _requiresFaults, ...drawn } = definition.drawRun(streams, purpose);
  if (drawn.faults.length > 0) definition.faults.checkSupport(definition.clusterFor(drawn), drawn.faults);
  const faults = [...definition.faults.fixed, ...drawn.faults];
  const run = withWork(definition, { ...drawn, faults }, streams, true);
  const { faults: ofKinds, triggers, rounds } = drawKinds(definition, run, streams, purpose);
  const hasTriggers = triggers.length + (run.triggers?.length ?? 0) > 0;
  const withFaults = withDrawn(definition, run, ofKinds);
  const plan = {
    ...(definition.driver?.addWorkForFaults(withFaults) ?? withFaults),
    ...(hasTriggers && { triggers: [...(run.triggers ?? []), ...triggers] }),
    ...(rounds && { rounds }),
    ...(definition.clusterFor(run).readyMadeClients.length > 0 &&
      drawClientMix(streams.stream('clients'), hasTriggers || rounds !== undefined)),
    ...usualBehavior(definition),
  };
  const { phase } = definition.checksFor(plan.settings);
  return phase !== undefined && drawsPhase(phase, streams) ? withLiveness(definition, plan, streams) : plan;
}

export function drawWithoutFaults(definition: Definition, streams: RandomStreams): Plan {
  definition.sample();
  const { requiresFaults = false, faults, triggers, ...run } = definition.drawRun(streams);
  const plan = { ...run, faults: [...definition.faults.fixed, ...(requiresFaults ? faults : [])], drawsNoFaults: true };
  return withWork(definition, { ...plan, ...(requiresFaults && triggers && { triggers }) }, streams);
}

export function withLiveness(definition: Definition, plan: Plan, streams: RandomStreams): Plan {
  const { phase } = definition.checksFor(plan.settings);
  return withPhase(plan, phase!, definition.faultsEndOf(plan) ?? definition.durationMicros, streams);
}

/** Faults hold up the work. In a run that ends by itself, those that target calls wait for the calls that come late. */
function withDrawn(definition: Definition, plan: Plan, drawn: Plan['faults']): Plan {
  const { waits, checks } = definition.sample();
  const mayWait = waits && definition.faultOptions.until === undefined && checks.phase === undefined;
  if (!mayWait || !drawn.some(({ kind }) => kind === 'call-fault'))
    return { ...plan, faults: [...plan.faults, ...drawn] };
  const until = definition.faultsEndOf(plan)! + LATE_CALLS;
  const waiting = drawn.map((fault) => (fault.kind === 'call-fault' ? { ...fault, until } : fault));
  return { ...plan, faults: [...plan.faults, ...waiting], faultsEndMicros: until };
}

/** The profiling run stands for all runs only if they have the same settings. */
function usualBehavior(definition: Definition): Partial<Plan> {
  if (!definition.faults.isDrawn || (definition.options.settings ?? definition.faultOptions.draw) !== undefined)
    return {};
  return { ...definition.extension?.usualBehavior(), busyRoutes: definition.profile.busyRoutes };
}

/** Draws the kinds of faults that the option `faults` names. */
function drawKinds(
  definition: Definition,
  plan: Plan,
  streams: RandomStreams,
  purpose: DrawPurpose,
): Required<Pick<Plan, 'faults' | 'triggers'>> & Pick<Plan, 'rounds'> {
  const { faults } = definition;
  if (!faults.isDrawn) return { faults: [], triggers: [] };
  // Faults are drawn as if the run started with the work of its driver.
  const startMicros = definition.driver?.startMicros ?? 0;
  const targets: FaultTargets = {
    ...faults.targetsIn(definition.clusterFor(plan)),
    groups: definition.clusterFor(plan).roster.groups,
    roles: Object.keys(definition.rolesFor(plan)),
    endMicros: (definition.faultsEndOf(plan) ?? definition.durationMicros) - startMicros,
    durationMicros: definition.durationOf(plan) - startMicros,
  };
  if (targets.servers.length === 0)
    throw new ContractError('the groups in `faults.on` have no nodes for some settings: expected at least one');
  const profile = definition.profile;
  const ofKit = kitClusterOf(definition, plan, targets.endMicros, faults.decisiveMicros(targets, profile));
  const random = streams.stream('faults/triggers');
  const mix = runMixOf(faults, streams.seed, targets);
  const blackBoxSort = targets.areBlackBoxes ? mix.sort : undefined;
  const hasTriggers = blackBoxSort === undefined ? drawsTriggers(random, purpose) : blackBoxSort === 'triggers';
  const triggers = hasTriggers ? drawRunTriggers(definition, random, targets, ofKit) : [];
  const rounds = ofKit === undefined ? drawRounds(definition, plan, streams, targets) : undefined;
  // Rounds stand still once a protocol without timers is idle, and do little without partitions.
  const hasPartitions = rounds !== undefined && rounds.nodes.length > 1 && rounds.kinds.includes('partition');
  const mayBeAlone = triggers.length > 0 || (hasPartitions && profile.timers.length > 0);
  // Other faults often spoil what triggers and rounds set up. Some bugs need both.
  const isAlone = mayBeAlone && random.chance(500_000);
  // Targeted faults go through all calls from seed to seed, so no turn may be left out.
  const hasUsual = !isAlone || ('turn' in mix && faults.draws('call-fault'));
  const timed = [
    ...(hasUsual ? drawRunFaults(streams, faults, targets, profile) : []),
    ...(isAlone || blackBoxSort === 'failovers' ? [] : drawSituations(definition, streams, ofKit)),
  ];
  return {
    faults: moveFaults(timed, startMicros),
    ...(rounds && { rounds }),
    triggers: startMicros === 0 ? triggers : triggers.map((trigger) => ({ ...trigger, fromMicros: startMicros })),
  };
}

/** Triggers need named moments, which only a kit or an extension has. */
function drawRunTriggers(
  { faults }: Definition,
  random: RandomStream,
  targets: FaultTargets,
  ofKit: GuidedCluster | undefined,
): Trigger[] {
  if (targets.areBlackBoxes && (ofKit === undefined || random.chance(BLACK_BOX_TRIGGERS_PPM)))
    return drawBlackBoxTriggers(random, faults, targets);
  if (ofKit === undefined) return [];
  const { kit, servers: nodes } = ofKit;
  const allows = (kind: FaultKind): boolean => isAllowedInKit(faults, ofKit, targets, kind);
  return drawTriggers(random, { nodes, allows, ...kit.triggerMoments, timeoutMicros: kit.timeoutOf(ofKit) });
}

/** State machines get rounds, and so do processes that talk to each other. The scenario's own triggers replace them. */
function drawRounds(
  definition: Definition,
  plan: Plan,
  streams: RandomStreams,
  targets: FaultTargets,
): Rounds | undefined {
  const { peers } = targets;
  if (peers?.length === 0 || (plan.triggers ?? []).length > 0) return undefined;
  const random = streams.stream('faults/rounds');
  const hasProcesses = peers !== undefined;
  // The other runs of processes each set up one situation, which rounds would spoil.
  const hasRounds = hasProcesses
    ? runMixOf(definition.faults, streams.seed, targets).sort === 'targeted-and-swarm'
    : random.chance(ROUNDS_PPM);
  if (!hasRounds) return undefined;
  const scope = roundScopeOf(definition, plan);
  return scope && { ...scope, style: random.next() >>> 0, ...(hasProcesses && { count: MAX_PROCESS_ROUNDS }) };
}

function withWork(definition: Definition, plan: Plan, streams: RandomStreams, hasFaults = false): Plan {
  return definition.driver?.addWork(plan, streams, hasFaults) ?? plan;
}

/** Returns undefined if the scenario has no kit. */
function kitClusterOf(
  definition: Definition,
  plan: Plan,
  endMicros: Micros,
  timeouts: readonly Micros[],
): GuidedCluster | undefined {
  const { kit, checkers } = definition.checksFor(plan.settings);
  if (kit === undefined) return undefined;
  const { roster, clients, nodeKinds } = definition.clusterFor(plan);
  const servers = serversOf(kit, roster);
  const hasProcesses = areProcesses(servers, nodeKinds);
  const mayLoseServers =
    checkers.length === 1 && definition.driver === undefined && definition.faults.allowsInKit('crash');
  return { kit, servers, hasProcesses, mayLoseServers, clients, endMicros, timeouts };
}

/** Draws the faults of the kit. */
function drawSituations(
  definition: Definition,
  streams: RandomStreams,
  cluster: GuidedCluster | undefined,
): Plan['faults'] {
  const situations = cluster?.kit.drawSituations(streams, cluster) ?? [];
  return situations.filter((faults) => faults.every(({ kind }) => definition.faults.allowsInKit(kind))).flat();
}
