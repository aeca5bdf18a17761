/** Search criteria for events. */
import { EVENT_KINDS, FAULT_KINDS, type Fault, type TraceLine } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';
import type { RunNodes } from '../model/run-nodes.ts';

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
  const handled = world.nodes.flatMap(({ program }) => [...program.messageTypes, ...program.timerTypes]);
  const types = new Set([...handled, ...FAULT_KINDS, ...world.faults.faults.map(({ kind }) => kind)]);
  return { nodes: world.nodes.map(({ name }) => name), kinds: [...EVENT_KINDS], types: [...types] };
}

export function matches(header: TraceLine, { node, kind, type }: EventCriterion, nodes: RunNodes): boolean {
  if (kind !== undefined && header.kind !== kind) return false;
  if (type !== undefined && header.type !== type) return false;
  if (node === undefined || header.node === node) return true;
  const isFault = header.kind === 'fault' || header.kind === 'heal';
  return isFault && nodes.targetsOf(header.data as Fault).includes(node);
}
