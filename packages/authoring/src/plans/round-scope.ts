/** Limits fault rounds (a series of shifting partitions) to the nodes and faults that the scenario allows. */
import {
  MILLISECOND,
  ROUND_KINDS,
  SeededStreams,
  type FaultKind,
  type Micros,
  type NodeId,
  type Plan,
  type RoundScope,
  type Survivors,
} from '@barksim/sim-core';
import { serversOf, type Kit } from '../checks/kit.ts';
import type { Definition } from '../definition.ts';
import type { DrawnRun } from '../faults.ts';
import { listSurvivors, type SurvivorOptions } from '../random-faults/draw-survivors.ts';
import { isOfNetwork } from '../random-faults/draw-swarm-faults.ts';
import { guessTimeout } from '../random-faults/draw-triggers.ts';
import type { FaultPlan } from '../random-faults/fault-plan.ts';
import { supportsFault } from '../random-faults/fault-support.ts';
import type { FaultTargets } from '../random-faults/fault-targets.ts';

type Limits = Pick<RoundScope, 'nodes' | 'kinds' | 'timeoutMicros'>;

/** How many seeds are sampled to find out which fault kinds a custom `draw` returns. */
const SAMPLE_SEEDS = 30;
/**
 * Fault rounds are timed relative to the system's timeout, which isn't measured if the scenario has a custom
 * `faults.draw`. We then estimate it as the length of the fault period divided by this.
 */
const ASSUMED_TIMEOUTS = 20;

/** How long a first boot is assumed to take, if there is no driver to measure it. */
export const BOOT_MICROS: Micros = 100 * MILLISECOND;

const samples = new WeakMap<Definition, readonly DrawnRun<unknown>[]>();

/** Returns when random faults start, apart from one at the first boot. */
export function findFaultsStart({ driver, faults }: Definition): Micros {
  return driver?.startMicros ?? (faults.hasAtomicFirstBoot ? BOOT_MICROS : 0);
}

/**
 * Returns the nodes, fault kinds and time range available for fault rounds (a series of shifting partitions), or
 * undefined if any of the three is empty.
 */
export function roundScopeOf(definition: Definition, plan: Plan): RoundScope | undefined {
  const fromMicros = findFaultsStart(definition);
  const untilMicros = definition.faultsEndOf(plan) ?? definition.durationMicros;
  const findLimits = definition.faults.isDrawn ? limitsOfKinds : limitsOfOwnDraw;
  const limits = findLimits(definition, plan, untilMicros - fromMicros);
  const isEmpty = limits.kinds.length === 0 || limits.nodes.length === 0 || untilMicros <= fromMicros;
  return isEmpty ? undefined : { ...limits, fromMicros, untilMicros };
}

/**
 * Whether a search may shorten, move and add faults. A custom `faults.draw` may be avoiding combinations that the
 * system can't survive, so it only qualifies if the scenario states its limits with `atMost` or `budget`. Plans with
 * `requiresFaults` never qualify, because their checks expect exactly those faults.
 */
export function allowsBranches(definition: Definition): boolean {
  const { draw, atMost, budget } = definition.faultOptions;
  if (draw === undefined) return true;
  return (
    (atMost?.damaged ?? atMost?.impaired ?? budget) !== undefined &&
    sampleOf(definition).every(({ requiresFaults }) => requiresFaults !== true)
  );
}

/** Says which nodes use their disks, and which of them keep their writes in order. */
export function survivorOptionsOf(definition: Definition, plan: Plan, servers: readonly NodeId[]): SurvivorOptions {
  const { offTheShelfGroups, nodeKinds, roster } = definition.clusterFor(plan);
  const nodesOf = (names: readonly string[]): NodeId[] => names.flatMap((name) => roster.groups[name] ?? []);
  const blackBoxes = [...nodeKinds.keys()].filter((node) => nodeKinds[node]!.isBlackBox === true);
  // Redis, for one, needs a manual repair after a gap in its log, and that isn't a bug in the program under test.
  const offTheShelf = nodesOf(offTheShelfGroups);
  return {
    writers: [...nodesOf(definition.profile.diskUsers), ...blackBoxes],
    ordered: definition.faults.hasOrderedWrites ? [...nodeKinds.keys()] : offTheShelf,
    servers,
  };
}

/**
 * Lists what the power losses that a search adds may leave of unsynced writes. A custom `faults.draw` doesn't say what
 * its nodes' file systems promise, so its writes survive in order. If it never sets `survives`, they are all lost.
 */
export function survivorsOf(definition: Definition, plan: Plan, { nodes }: RoundScope): readonly Survivors[] {
  if (definition.faults.isDrawn) return listSurvivors(nodes, survivorOptionsOf(definition, plan, nodes));
  const setsAny = sampleOf(definition).some(({ faults }) => faults.some((fault) => 'survives' in fault));
  return listSurvivors(nodes, { servers: nodes, writers: setsAny ? nodes : [], ordered: nodes });
}

function limitsOfKinds(definition: Definition, plan: Plan, endMicros: number): Limits {
  const { faults, profile } = definition;
  const cluster = definition.clusterFor(plan);
  const targets = definition.targetsIn(plan);
  const { kit } = definition.checksFor(plan.settings);
  if (kit === undefined) {
    const { peers = [], servers } = targets;
    const nodes = peers.length > 0 ? peers : servers;
    const isSupported = (kind: FaultKind): boolean => nodes.every((node) => supportsFault(targets, node, kind));
    const kinds = ROUND_KINDS.filter((kind) => faults.draws(kind) && isSupported(kind));
    return { nodes, kinds, timeoutMicros: guessTimeout(faults.timersOf(profile), endMicros) };
  }
  const servers = serversOf(kit, cluster.roster);
  const kinds = ROUND_KINDS.filter((kind) => isAllowedInKit(faults, { kit, servers }, targets, kind));
  return { nodes: servers, kinds, timeoutMicros: kit.timeoutOf({ timeouts: faults.timeoutsOf(profile), endMicros }) };
}

function limitsOfOwnDraw(definition: Definition, plan: Plan, endMicros: number): Limits {
  const isDrawn = (kind: FaultKind): boolean =>
    sampleOf(definition).some(({ faults }) => faults.some((fault) => fault.kind === kind));
  return {
    nodes: definition.clusterFor(plan).serversByGroup(definition.faults.on).flat(),
    kinds: ROUND_KINDS.filter(isDrawn),
    timeoutMicros: Math.ceil(endMicros / ASSUMED_TIMEOUTS),
  };
}

function sampleOf(definition: Definition): readonly DrawnRun<unknown>[] {
  const draw = (_: unknown, seed: number): DrawnRun<unknown> => definition.drawRun(new SeededStreams(`${seed}`));
  return samples.getOrInsertComputed(definition, () => Array.from({ length: SAMPLE_SEEDS }, draw));
}

/**
 * Whether a protocol kit, such as `raftKit`, may inject this kind of fault into its servers. If `faults.on` excludes
 * any of those servers, only network faults are allowed.
 */
export function isAllowedInKit(
  faults: FaultPlan,
  { kit, servers }: { readonly kit: Kit; readonly servers: readonly NodeId[] },
  targets: Pick<FaultTargets, 'servers' | 'nodeKinds'>,
  kind: FaultKind,
): boolean {
  const isSpared = servers.some((node) => !targets.servers.includes(node));
  if (isSpared && !isOfNetwork(kind)) return false;
  return faults.allowsInKit(kind) && kit.survives(kind) && servers.every((node) => supportsFault(targets, node, kind));
}
