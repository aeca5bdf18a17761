/**
 * Draws the faults for a swarm run (swarm testing: Groce et al., ISSTA 2012). Each run uses a random subset of the
 * fault kinds, because leaving a kind out lets the run reach states that it would otherwise prevent.
 *
 * Each kind has its own random stream, `faults/<kind>`, so adding a kind doesn't change the other kinds' faults, except
 * for those that are timed to hit a node as it recovers from another fault (`fault-chains.ts`).
 */
import type {
  Fault,
  FaultKind,
  Micros,
  NodeFeature,
  NodeId,
  RandomStream,
  RandomStreams,
  Target,
} from '@barksim/sim-core';
import { findFaultDefinition, MILLISECOND, SECOND } from '@barksim/sim-core';
import { drawChains } from './fault-chains.ts';
import { findUnsupportedTarget } from './fault-support.ts';
import { BUILT_IN_KINDS } from './kinds/built-in.ts';
import { hasFeature, type FaultDrawing, type SwarmCluster } from './kinds/drawing.ts';
import { drawKind, type DrawableKind, type FaultFrequency } from './kinds/generator.ts';
import { drawCalendar, drawInstant } from './storm-calendar.ts';

/** Options for `drawSwarmFaults`. */
export interface SwarmOptions extends SwarmCluster {
  /** The protocol's key timeouts, such as its election timeout. Many fault durations are scaled to these. */
  readonly decisiveMicros: readonly Micros[];
  readonly exceptions: SwarmExceptions;
  /** The kinds to draw from, in order. Default: the built-in ones. */
  readonly definitions?: readonly DrawableKind[];
}

/** Overrides how individual fault kinds are drawn. `false` disables a kind, and unlisted kinds use their defaults. */
export type SwarmExceptions = Readonly<Partial<Record<FaultKind, SwarmException | false>>>;

/** Overrides how often a fault kind is drawn, which servers it targets, or how it's generated. */
export interface SwarmException {
  readonly frequency?: FaultFrequency;
  /** The servers that this kind may target. Default: all. */
  readonly servers?: readonly NodeId[];
  readonly draw?: DrawFaults;
}

/** Draws one fault, plus any others that it needs to take effect. Call `drawDefault` to use the built-in generator. */
export type DrawFaults = (drawing: FaultDrawing, drawDefault: DrawDefault) => readonly Fault[];
/** Draws a fault with its kind's built-in generator. */
export type DrawDefault = (drawing: FaultDrawing) => readonly Fault[];

/** Probability that a family of fault kinds, such as disk faults, is enabled in a run, in parts per million. */
const FAMILY_PPM = 700_000;
/** Probability that a fault kind is enabled, given that its family (such as disk faults) is. */
const KIND_PPM = { often: 570_000, rarely: 220_000 };
const MAX_FAULTS_PER_KIND = { often: 6, rarely: 3 };
/** Faults in these families can target clients, even with `sparesClients`. */
const NETWORK_FAMILIES = ['partitions', 'links'];
/** Faults start at least this long before `endMicros`. */
const MIN_LENGTH_MICROS: Micros = 100 * MILLISECOND;

/**
 * Draws a run's faults from a random subset of the fault kinds, and returns them sorted by start time.
 *
 * @example
 * import { MILLISECOND, SECOND } from 'barksim';
 * import { drawSwarmFaults, type RandomStreams } from 'barksim/protocols';
 *
 * const drawFaults = (streams: RandomStreams) =>
 *   drawSwarmFaults(streams, {
 *     nodeCount: 5,
 *     servers: [0, 1, 2],
 *     roles: [],
 *     endMicros: 6 * SECOND,
 *     decisiveMicros: [150 * MILLISECOND],
 *     trustsMonotonicClocks: false,
 *     exceptions: { crash: { frequency: 'often' }, 'sync-lies': false },
 *   });
 */
export function drawSwarmFaults(streams: RandomStreams, options: SwarmOptions): Fault[] {
  const calendar = drawCalendar(streams.stream('faults/calendar'), options.endMicros);
  const isOn = new Map<string, boolean>();
  const kinds = new Set<DrawableKind>();
  const faults: Fault[] = [];
  for (const definition of options.definitions ?? BUILT_IN_KINDS) {
    const { kind, family, needs } = definition;
    if (!isOn.has(family)) isOn.set(family, streams.stream(`faults/family/${family}`).chance(FAMILY_PPM));
    const exception = options.exceptions[kind as FaultKind];
    if (definition.isOptional === true && exception === undefined) continue;
    if (exception === false || isOn.get(family) !== true) continue;
    if (needs !== undefined && !hasFeature(options, needs)) continue;
    const random = streams.stream(`faults/${kind}`);
    const frequency = exception?.frequency ?? definition.frequency ?? 'rarely';
    if (!random.chance(KIND_PPM[frequency])) continue;
    kinds.add(definition);
    const count = definition.isDrawnOnce === true ? 1 : random.int(1, MAX_FAULTS_PER_KIND[frequency]);
    for (let left = count; left > 0; left -= 1)
      faults.push(...drawFault(random, definition, drawInstant(random, calendar, MIN_LENGTH_MICROS), options));
  }
  const withoutRoles = { ...options, roles: [] };
  const chained = drawChains(streams, faults, {
    ...options,
    latestMicros: options.endMicros - MIN_LENGTH_MICROS,
    kinds,
    draw: (random, definition, at) => drawFault(random, definition, at, withoutRoles),
  });
  return [...faults, ...chained]
    .filter((fault) => findUnsupportedTarget(options, fault) === undefined)
    .sort((left, right) => left.at - right.at);
}

/** Draws one fault, plus any others that it needs to take effect. */
function drawFault(
  random: RandomStream,
  definition: DrawableKind,
  at: Micros,
  options: SwarmOptions,
): readonly Fault[] {
  const { kind, family, needs } = definition;
  const { draw, servers = options.servers } = options.exceptions[kind as FaultKind] || {};
  const cluster = { ...options, servers };
  if (NETWORK_FAMILIES.includes(family)) cluster.sparesClients = false;
  const until = Math.min(at + drawLength(random, options.decisiveMicros), options.endMicros);
  const drawing = { random, cluster, at, until };
  const drawDefault: DrawDefault = (changed) => drawKind(definition, changed);
  const faults = draw?.(drawing, drawDefault) ?? drawDefault(drawing);
  return needs === undefined ? faults : faults.flatMap((fault) => onNodesWith(needs, fault, options));
}

/** Whether a built-in fault kind affects only the network. */
export function isOfNetwork(kind: FaultKind): boolean {
  return NETWORK_FAMILIES.includes(findFaultDefinition(kind)!.family);
}

/** Restricts the fault to nodes with the given feature. Returns an empty list if there are none. */
export function onNodesWith(feature: NodeFeature, fault: Fault, cluster: SwarmCluster): Fault[] {
  if (!('nodes' in fault)) return [fault];
  const nodes = (fault.nodes as readonly Target[]).filter((node) => hasFeature(cluster, feature, node));
  return nodes.length === 0 ? [] : [{ ...fault, nodes } as Fault];
}

/** Draws a duration. Half are close to one of the protocol's timeouts, and the rest are very short or fairly long. */
function drawLength(random: RandomStream, decisiveMicros: readonly Micros[]): Micros {
  const share = random.int(0, 9);
  const decisive = random.pick(decisiveMicros);
  if (share < 3) return random.int(MILLISECOND, 50 * MILLISECOND);
  if (share < 7) return random.int(Math.floor(decisive / 2), 2 * decisive);
  if (share < 8) return random.int(Math.floor(0.9 * decisive), Math.floor(1.1 * decisive));
  return random.int(500 * MILLISECOND, 3 * SECOND);
}

/**
 * Returns the fault kinds that `drawSwarmFaults` can pick for state machines, given its `exceptions` option.
 *
 * @example
 * import { drawnKinds } from 'barksim/protocols';
 *
 * const expectedCoverage = drawnKinds({ 'sync-lies': false }).map((kind) => `fault/${kind}`);
 */
export function drawnKinds(exceptions: SwarmExceptions): FaultKind[] {
  return BUILT_IN_KINDS.filter(({ needs }) => needs === undefined)
    .filter(({ kind, isOptional }) => isOptional !== true || kind in exceptions)
    .map(({ kind }) => kind as FaultKind)
    .filter((kind) => exceptions[kind] !== false);
}
