/** Assembles a seed's plan from its settings, its workload, and the faults that `random-faults` picks. */
import {
  ContractError,
  NO_FAULTS,
  precedesBoot,
  SECOND,
  SeededStreams,
  USUAL_GRACE,
  type DrawPurpose,
  type Fault,
  type Micros,
  type Plan,
  type Profile,
  type RandomStreams,
} from '@barksim/sim-core';
import { moveFaults } from '@barksim/sim-core/internal';
import { checkSupport } from '../check-options.ts';
import { areProcesses, serversOf } from '../checks/kit.ts';
import { drawsPhase, withPhase } from '../checks/liveness.ts';
import { drawClientMix } from '../clients/client-mix.ts';
import type { Definition } from '../definition.ts';
import { drawFileFaults, drawRunFaults } from '../random-faults/draw-run-faults.ts';
import { withSurvivors } from '../random-faults/draw-survivors.ts';
import type { KnownProtocol } from '../random-faults/steering.ts';
import { BOOT_MICROS, findFaultsStart, isAllowedInKit, roundScopeOf, survivorOptionsOf } from './round-scope.ts';
import { lastFaultEndMicros } from '../simplifications.ts';
import type { FaultTargets } from '../random-faults/fault-targets.ts';

const LATE_CALLS: Micros = 4 * SECOND;

interface DrawnFaults extends Required<Pick<Plan, 'faults' | 'triggers'>>, Pick<Plan, 'rounds'> {
  readonly atBoot: Plan['faults'];
  readonly unprofiled: Plan['faults'];
}

const NOTHING_DRAWN: DrawnFaults = { faults: [], triggers: [], atBoot: [], unprofiled: [] };

export function drawPlan(definition: Definition, streams: RandomStreams, purpose: DrawPurpose): Plan {
  definition.sample();
  const { requiresFaults: _requiresFaults, isAlone = false, ...drawn } = definition.drawRun(streams, purpose);
  if (drawn.faults.length > 0) checkSupport(definition.faults, definition.clusterFor(drawn), drawn.faults);
  const faults = [...definition.faults.fixed, ...drawn.faults];
  const run = withWork(definition, { ...drawn, faults }, streams, true);
  const fromKinds =
    definition.faults.isDrawn && !isAlone ? drawKinds(definition, run, streams, purpose) : NOTHING_DRAWN;
  const { faults: randomFaults, triggers, rounds, atBoot, unprofiled } = fromKinds;
  const hasTriggers = triggers.length + (run.triggers?.length ?? 0) > 0;
  const withFaults = withDrawn(definition, run, randomFaults, unprofiled);
  const afterBoot = {
    ...(definition.driver?.addWorkForFaults(withFaults) ?? withFaults),
    ...(hasTriggers && { triggers: [...(run.triggers ?? []), ...triggers] }),
    ...(rounds && { rounds }),
    ...(definition.clusterFor(run).readyMadeClients.length > 0 &&
      drawClientMix(streams.stream('clients'), hasTriggers || rounds !== undefined)),
    ...usualBehavior(definition),
  };
  const plan = delayForBoot(definition, { ...afterBoot, faults: [...afterBoot.faults, ...atBoot] });
  const { phase } = definition.checksFor(plan.settings);
  return phase !== undefined && drawsPhase(phase, streams) ? withLiveness(definition, plan, streams) : plan;
}

export function drawWithoutFaults(definition: Definition, streams: RandomStreams, isTimed = false): Plan {
  const plan = drawUnavoidable(definition, streams);
  if (isTimed || hasFaults(plan)) return delayForBoot(definition, withWork(definition, plan, streams));
  return definition.driver?.addProfilingWork(plan, streams, definition.learned) ?? plan;
}

/**
 * Plans the profiling run. It is the same as the `no-faults` seed, unless that has faults. It then skips the scenario's
 * checks, because they may count on those faults.
 */
export function drawProfilingPlan(definition: Definition, profile?: Profile): Plan {
  const streams = new SeededStreams(NO_FAULTS);
  const first = drawUnavoidable(definition, streams);
  const plan = hasFaults(first)
    ? { settings: first.settings, faults: [], drawsNoFaults: true, skipsChecks: true }
    : first;
  return definition.driver?.addProfilingWork(plan, streams, profile) ?? plan;
}

/** Draws the settings, and only the faults that are part of every run. */
function drawUnavoidable(definition: Definition, streams: RandomStreams): Plan {
  definition.sample();
  const { requiresFaults = false, isAlone: _isAlone, faults, triggers, ...run } = definition.drawRun(streams);
  const plan = { ...run, faults: [...definition.faults.fixed, ...(requiresFaults ? faults : [])], drawsNoFaults: true };
  return { ...plan, ...(requiresFaults && triggers && { triggers }) };
}

function hasFaults({ faults, triggers = [] }: Plan): boolean {
  return faults.length + triggers.length > 0;
}

export function withLiveness(definition: Definition, plan: Plan, streams: RandomStreams): Plan {
  const { phase } = definition.checksFor(plan.settings);
  return withPhase(plan, phase!, definition.faultsEndOf(plan) ?? definition.durationMicros, streams);
}

/**
 * Adds the drawn faults to the plan. If the run has no fixed duration, it waits for those that need more time. An
 * `unprofiled` fault keeps its end, since its call may never come.
 */
function withDrawn(definition: Definition, plan: Plan, drawn: Plan['faults'], unprofiled: Plan['faults']): Plan {
  const { waits, checks } = definition.sample();
  const mayWait = waits && definition.faultOptions.until === undefined && checks.phase === undefined;
  const waiting = mayWait ? drawn.map((fault) => extendFault(fault, definition, plan)) : drawn;
  const extended = waiting.filter((fault, position) => fault !== drawn[position]);
  return {
    ...plan,
    faults: [...plan.faults, ...waiting, ...unprofiled],
    ...(extended.length > 0 && { faultsEndMicros: lastFaultEndMicros(extended, Infinity) }),
  };
}

function extendFault(fault: Fault, definition: Definition, plan: Plan): Fault {
  const endMicros = definition.faultsEndOf(plan)!;
  // Other faults can delay the call that this one is meant to hit.
  if (fault.kind === 'call-fault') return { ...fault, until: endMicros + LATE_CALLS };
  // A shortened grace period is only fair if the system has to survive a kill anyway.
  if (fault.kind !== 'deploy' || definition.faults.allowsKills) return fault;
  return { ...fault, graceMicros: USUAL_GRACE, until: endMicros + USUAL_GRACE - fault.graceMicros! };
}

function delayForBoot({ driver }: Definition, plan: Plan): Plan {
  return driver?.delayForBoot(plan) ?? plan;
}

/**
 * Returns how the system behaved without faults, for rules to compare other runs with. Empty if the settings can vary
 * between runs, because the comparison would be invalid.
 */
function usualBehavior(definition: Definition): Partial<Plan> {
  if (!definition.faults.isDrawn || (definition.options.settings ?? definition.faultOptions.draw) !== undefined)
    return {};
  return { ...definition.extension?.usualBehavior(), busyRoutes: definition.profile.busyRoutes };
}

/** Picks the run's random faults from the kinds that `faults.kinds` allows. */
function drawKinds(definition: Definition, plan: Plan, streams: RandomStreams, purpose: DrawPurpose): DrawnFaults {
  const { faults } = definition;
  // Faults are drawn relative to the start of the driver's work, and shifted afterward.
  const startMicros = findFaultsStart(definition);
  const { kit } = definition.checksFor(plan.settings);
  // A kit's roles, such as `leader`, would lead faults to its group even if `faults.on` leaves that group out.
  const sparesKit = kit !== undefined && faults.on?.includes(kit.group) === false;
  const targets: FaultTargets = {
    ...definition.targetsIn(plan),
    roles: Object.keys(sparesKit ? (definition.faultOptions.roles ?? {}) : definition.rolesFor(plan)),
    endMicros: (definition.faultsEndOf(plan) ?? definition.durationMicros) - startMicros,
    durationMicros: definition.durationOf(plan) - startMicros,
  };
  if (targets.servers.length === 0)
    throw new ContractError("with this run's settings, the groups in `faults.on` have no nodes: expected at least one");
  const profile = definition.profile;
  const protocol = describeProtocol(definition, plan, targets);
  // A kit's triggers, or the scenario's own, take the place of rounds.
  const allowsRounds = protocol === undefined && (plan.triggers ?? []).length === 0;
  const findRoundScope = () => (allowsRounds ? roundScopeOf(definition, plan) : undefined);
  const survivors = survivorOptionsOf(definition, plan, targets.servers);
  const run = { allowed: faults, targets, profile, protocol, survivors, findRoundScope };
  const { timed, triggers, rounds } = drawRunFaults(streams, run, purpose);
  const drawn = {
    faults: moveFaults(timed, (time) => time + startMicros),
    ...(rounds && { rounds }),
    triggers: startMicros === 0 ? triggers : triggers.map((trigger) => ({ ...trigger, fromMicros: startMicros })),
  };
  const { atBoot, unprofiled } = drawFileFaults(streams, run, startMicros || Math.min(BOOT_MICROS, targets.endMicros));
  const mayDisruptBoot = !faults.hasAtomicFirstBoot && !plan.faults.some(precedesBoot);
  const surviving = (list: Plan['faults']): Plan['faults'] =>
    withSurvivors(streams, { faults: list }, survivors).faults;
  return {
    ...withSurvivors(streams, drawn, survivors),
    atBoot: mayDisruptBoot ? surviving(atBoot) : [],
    unprofiled: surviving(moveFaults(unprofiled, (time) => time + startMicros)),
  };
}

function withWork(definition: Definition, plan: Plan, streams: RandomStreams, drawsFaults = false): Plan {
  return definition.driver?.addWork(plan, streams, drawsFaults) ?? plan;
}

/** Returns the fault settings supplied by a protocol kit such as `raftKit`, or undefined if there is no kit. */
function describeProtocol(definition: Definition, plan: Plan, targets: FaultTargets): KnownProtocol | undefined {
  const { faults, profile } = definition;
  const { kit, checkers } = definition.checksFor(plan.settings);
  if (kit === undefined) return undefined;
  const { roster, clients, nodeKinds } = definition.clusterFor(plan);
  const servers = serversOf(kit, roster);
  const hasProcesses = areProcesses(servers, nodeKinds);
  const mayLoseServers = checkers.length === 1 && definition.driver === undefined && faults.allowsInKit('crash');
  const timeouts = faults.decisiveMicros(targets, profile);
  const cluster = { servers, hasProcesses, mayLoseServers, clients, endMicros: targets.endMicros, timeouts };
  return {
    ...kit.triggerMoments,
    nodes: servers,
    timeoutMicros: kit.timeoutOf(cluster),
    allows: (kind) => isAllowedInKit(faults, { kit, servers }, targets, kind),
    situations: kit.listSituations(cluster),
  };
}
