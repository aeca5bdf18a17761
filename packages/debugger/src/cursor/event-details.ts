/** Describes an event's changes, causes and resulting node state, as plain JSON with credentials masked. */
import { toPlainJson } from '@barksim/sim-core';
import { shownState, type World } from '@barksim/sim-core/internal';
import type { NodeIds } from '../model/node-ids.ts';
import type { FieldTable } from '../model/run-fields.ts';
import type { EventReasons, RunModel } from '../model/run-model.ts';
import { isWorthShowing } from '../rendering/short-texts.ts';
import { describeChange, type ChangeLine } from '../rendering/changes.ts';
import { PLAIN } from '../rendering/palette.ts';
import { listPaths, type Mask } from '../rendering/paths.ts';
import type { DebugCursor } from './debug-cursor.ts';
import { describeDisk } from './disk-text.ts';

export interface EventDetails {
  readonly index: number;
  readonly changes: readonly ChangeLine[];
  /** Earlier events that this one depends on. */
  readonly reasons: readonly EarlierEvent[];
  /** The contents of the message or timer that the event handled. */
  readonly payload?: unknown;
  /** The node's state after the event. */
  readonly state?: unknown;
  /** The nodes' state fields over a range of events that includes this one. Only set for the HTML viewer. */
  readonly fields?: readonly FieldTable[];
  /** A description of the node's disk, one line per entry. */
  readonly disk: readonly string[];
  /** A short summary of each node after the event, such as `leader of term 2`. */
  readonly nodes: readonly string[];
}

export interface EarlierEvent {
  readonly index: number;
  /** How the events are related: `n3 sent it`, for example, or the state paths that the handler read. Can be empty. */
  readonly relation: string;
}

/** A value that a node makes available to checks through `expose`. */
export interface ExposedValue {
  readonly node: string;
  readonly name: string;
  readonly value: unknown;
}

const MAX_WRITES = 8;
const MAX_PATHS = 4;
const DISK_WIDTH = 100;

/** The details that are only available while the simulation is paused right after the event. */
export type NodeDetails = Pick<EventDetails, 'index' | 'nodes' | 'disk' | 'state'>;

/** Adds an event's changes, causes and payload to its `NodeDetails`, and masks credentials. */
export function detailsOf(
  model: RunModel,
  { index, ...ofNodes }: NodeDetails,
  mask: Mask,
  { ids, reasons = model.findReasons(index) }: { ids?: NodeIds | undefined; reasons?: EventReasons | undefined } = {},
): EventDetails {
  const { header, change } = model.timeline.eventAt(index);
  return mask({
    index,
    changes: change === undefined ? [] : describeChange(change, mask, ids).filter(({ path }) => isWorthShowing(path)),
    reasons: listReasons(reasons),
    payload: toPlainJson(header.data),
    ...ofNodes,
  });
}

/** Describes the nodes immediately after `nodeName` handled an event. */
export function describeNodes({ nodes }: RunModel, world: World, nodeName: string | undefined): NodeDetails {
  const node = world.nodes.find(({ name }) => name === nodeName);
  return {
    index: world.eventCount,
    nodes: world.nodes.map(({ name, isUp, state }) =>
      isUp ? (nodes.narratorOf(name).node?.(state, nodes.names) ?? '') : 'down',
    ),
    disk:
      node === undefined
        ? []
        : describeDisk(node, { palette: PLAIN, width: DISK_WIDTH, mask: world.results.secrets.mask }),
    ...(node?.isUp === true && { state: toPlainJson(world.results.secrets.mask(shownState(node))) }),
  };
}

/** Returns the values that running nodes have passed to `expose`, as of the current event. */
export function listExposed({ world, timeline }: Pick<DebugCursor, 'world' | 'timeline'>): ExposedValue[] {
  const tester = timeline.scenario.extension?.work?.node;
  return world.nodes.flatMap((node) => {
    const { exposed = {} } = (node.isUp ? (shownState(node) ?? {}) : {}) as { readonly exposed?: object };
    const values = toPlainJson(world.results.secrets.mask(exposed)) as object;
    // The test process's `progress` value is internal to barksim.
    return Object.entries(values)
      .filter(([name]) => !(node.name === tester && name === 'progress'))
      .map(([name, value]) => ({ node: node.name, name, value }));
  });
}

export function listReasons({ cause, writes, origins }: EventReasons): EarlierEvent[] {
  const others = writes.filter(({ index }) => index !== cause?.index).slice(0, MAX_WRITES);
  return [
    ...(cause === undefined
      ? []
      : [{ index: cause.index, relation: `${cause.header?.node ?? 'the start'} ${cause.how}` }]),
    ...others.map(({ index, paths }) => ({ index, relation: listPaths(paths, MAX_PATHS) })),
    ...origins.map((index) => ({ index, relation: '' })),
  ];
}
