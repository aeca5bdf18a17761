/** Search criteria for events. */
import { EVENT_KINDS, FAULT_KINDS, targetsOf, type Fault, type TraceLine } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';

/** An event matches if all given fields match. */
export interface EventCriterion {
  /** The name of the node that handles the event. A fault matches if one of its targets is the node. */
  readonly node?: string;
  readonly kind?: string;
  /** A message, timer or fault type. */
  readonly type?: string;
}

/** The node names, event kinds and types that you can search for in a run. */
export interface EventVocabulary {
  readonly nodes: readonly string[];
  readonly kinds: readonly string[];
  readonly types: readonly string[];
}

export function vocabularyOf(world: World): EventVocabulary {
  const types = new Set<string>();
  for (const { program } of world.nodes) {
    for (const type of program.messageTypes) types.add(type);
    for (const type of program.timerTypes) types.add(type);
  }
  for (const kind of FAULT_KINDS) types.add(kind);
  for (const { kind } of world.faults.faults) types.add(kind);
  return { nodes: world.nodes.map(({ name }) => name), kinds: [...EVENT_KINDS], types: [...types] };
}

export function matches(header: TraceLine, criterion: EventCriterion, nameOf: (node: number) => string): boolean {
  const { node, kind, type } = criterion;
  if (kind !== undefined && header.kind !== kind) return false;
  if (type !== undefined && header.type !== type) return false;
  if (node === undefined || header.node === node) return true;
  const isFault = header.kind === 'fault' || header.kind === 'heal';
  if (!isFault) return false;
  return targetsOf(header.data as Fault).some((target) => typeof target === 'number' && nameOf(target) === node);
}
