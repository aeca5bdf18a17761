/**
 * Draws fault chains, which hit a node again while it's recovering from an earlier fault. Recovery code runs so briefly
 * that independently timed faults rarely interrupt it (Gunawi et al., FATE and DESTINI, NSDI 2011).
 *
 * Each link in a chain is an ordinary fault of a kind that the run already uses, so it shrinks like any other.
 */
import type { Fault, Micros, NodeId, RandomStream, RandomStreams } from '@barksim/sim-core';
import { MILLISECOND, shuffled, targetsOf } from '@barksim/sim-core';
import type { SwarmOptions } from './draw-swarm-faults.ts';
import { BUILT_IN_KINDS } from './kinds/built-in.ts';
import type { DrawableKind } from './kinds/generator.ts';

export interface ChainOptions extends SwarmOptions {
  /** No fault starts after this time. */
  readonly latestMicros: Micros;
  /** The kinds enabled in this run. */
  readonly kinds: ReadonlySet<DrawableKind>;
  /**
   * Generates a fault, using the scenario's own generator for this kind if it has one. Targets are node ids rather than
   * roles such as `leader`.
   */
  draw(random: RandomStream, definition: DrawableKind, at: Micros): readonly Fault[];
}

/** Probability that a run may hit nodes again while they recover from a fault, in parts per million. */
const CHAINS_PPM = 600_000;
/** Probability that a given fault is followed by another during recovery, in runs that allow this. */
const FOLLOWS_PPM = 400_000;
/** The fault kinds that can be used to interrupt any node's recovery. */
const FOLLOWERS = BUILT_IN_KINDS.filter(
  ({ family, needs, isOptional }) =>
    needs === undefined && isOptional !== true && ['processes', 'disks', 'partitions'].includes(family),
);

/** Returns follow-up faults that hit nodes while they are recovering from `faults`. */
export function drawChains(streams: RandomStreams, faults: readonly Fault[], options: ChainOptions): Fault[] {
  if (!streams.stream('faults/chains').chance(CHAINS_PPM)) return [];
  return faults
    .filter((fault) => recoveringFrom(fault, options).length > 0)
    .flatMap((fault) => drawChain(streams.stream(`faults/chains/${fault.kind}/${fault.at}`), fault, options));
}

function drawChain(random: RandomStream, first: Fault, options: ChainOptions): Fault[] {
  const nodes = recoveringFrom(first, options);
  if (nodes.length === 0 || !random.chance(FOLLOWS_PPM)) return [];
  const endMicros = 'until' in first ? first.until! : first.at;
  // The node is still booting, has its first messages in flight, or is catching up.
  const at = endMicros + random.int(1, random.pick([2 * MILLISECOND, 30 * MILLISECOND, ...options.decisiveMicros]));
  if (at > options.latestMicros) return [];
  const next = drawFor(random, random.pick(nodes), at, options);
  return next.length === 0 ? [] : [...next, ...drawChain(random, next[0]!, options)];
}

/** Returns the nodes that must recover when the fault ends. Skips targets resolved at run time, such as `leader`. */
function recoveringFrom(fault: Fault, { definitions = BUILT_IN_KINDS }: ChainOptions): NodeId[] {
  const definition = definitions.find(({ kind }) => kind === fault.kind);
  const targets = fault.kind === 'isolation' ? fault.nodes : definition?.impairs?.(fault);
  return (targets ?? []).filter((target) => typeof target === 'number');
}

/** Generates faults until one happens to target `node`. Forcing the target could bypass the scenario's limits. */
function drawFor(random: RandomStream, node: NodeId, at: Micros, options: ChainOptions): readonly Fault[] {
  for (const definition of shuffled(random, FOLLOWERS)) {
    if (!options.kinds.has(definition)) continue;
    for (let attempt = 0; attempt < 2 * options.nodeCount; attempt += 1) {
      const faults = options.draw(random, definition, at);
      if (faults.length > 0 && targetsOf(faults[0]!).includes(node)) return faults;
    }
  }
  return [];
}
