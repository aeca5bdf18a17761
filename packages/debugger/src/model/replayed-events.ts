/** Replays a range of events, recording the affected nodes' state before and after each one. */
import { copyData, type Micros, type Timeline, type TimelineEvent } from '@barksim/sim-core';
import { faultStatuses, type FaultStatus, type World } from '@barksim/sim-core/internal';
import type { ActivityCollector } from './activity-collector.ts';

export interface ReplayedEvent extends TimelineEvent {
  /** An entry for the event's own node, even if its state didn't change, and one for each node that booted. */
  readonly changes: readonly NodeChange[];
  /** Each node's monotonic clock after the event, indexed by node id. Undefined for a node that is down. */
  readonly clocksMicros: readonly (Micros | undefined)[];
}

export interface NodeChange {
  readonly node: string;
  readonly hasBooted: boolean;
  readonly before: unknown;
  readonly after: unknown;
}

export interface ReplayedRun {
  readonly events: readonly ReplayedEvent[];
  /** The states of all nodes before the first event. */
  readonly firstStates: ReadonlyMap<string, unknown>;
  readonly ending: Ending;
}

/** The state of the nodes and faults after the last replayed event. */
export interface Ending {
  readonly states: ReadonlyMap<string, unknown>;
  /** Indexed by node id. */
  readonly isUp: readonly boolean[];
  readonly faults: readonly FaultStatus[];
  /** Masks credentials in anything derived from node state. Trace lines are already masked. */
  readonly mask: <Value>(value: Value) => Value;
}

export interface ReplayedEventsOptions {
  /** Receives the trace of the whole replay, not just of the requested events. */
  readonly activity?: ActivityCollector | undefined;
  /** Whether to record what each event's handler read. */
  readonly withAccesses?: boolean;
  readonly watch?: (world: World) => void;
}

/** Replays the run once and returns the events from `first` to `last`. */
export function replayEvents(
  timeline: Timeline,
  first: number,
  last: number,
  { activity, withAccesses = false, watch }: ReplayedEventsOptions = {},
): ReplayedRun {
  let firstStates = new Map<string, unknown>();
  let ending = timeline.hasCheckpoints ? loadEnding(timeline, last) : undefined;
  const clocks = new Map<number, ReplayedEvent['clocksMicros']>();
  const onWorld = (world: World): void => {
    activity?.onWorld(world);
    watch?.(world);
    if (world.eventCount === first - 1) firstStates = statesOf(world);
    if (world.eventCount >= first && world.eventCount <= last)
      clocks.set(
        world.eventCount,
        world.nodes.map(({ id }) => clockMicrosOf(world, id)),
      );
    if (world.eventCount === last) ending ??= endingOf(world);
  };
  // A run that fails at boot has only event 0.
  const events = timeline
    .eventsBetween(Math.min(first, last), last, true, { onWorld, listener: activity, withAccesses })
    .filter(({ index }) => index >= first);
  const bootStates = findBootStates(events, ending!.states);
  const states = new Map(firstStates);
  const replayed = events.map((event): ReplayedEvent => {
    const changes: NodeChange[] = [];
    const { change, header } = event;
    if (header.node !== undefined) {
      const state = states.get(header.node);
      const { before, after } = change ?? { before: state, after: state };
      changes.push({ node: header.node, hasBooted: false, before, after });
    }
    for (const [node, after] of bootStates.get(event) ?? [])
      changes.push({ node, hasBooted: true, before: states.get(node), after });
    for (const { node, after } of changes) states.set(node, after);
    return { ...event, changes, clocksMicros: clocks.get(event.index) ?? [] };
  });
  return { events: replayed, firstStates, ending: ending! };
}

/** Returns the events from `first` to `last`, without executing them again. */
export function sliceEvents(run: ReplayedRun, first: number, last: number): Omit<ReplayedRun, 'ending'> {
  const firstStates = new Map(run.firstStates);
  for (const { changes } of run.events.filter(({ index }) => index < first))
    for (const { node, after } of changes) firstStates.set(node, after);
  return { events: run.events.filter(({ index }) => index >= first && index <= last), firstStates };
}

/** Returns a node's monotonic clock, or undefined if the node is down. */
export function clockMicrosOf({ view }: World, node: number): Micros | undefined {
  return view.isUp(node) ? view.monotonicClockOf(node) : undefined;
}

/**
 * Reads the final state by rerunning the scenario without Immer. Unlike the state that Immer records, this includes any
 * changes that a handler made before it threw.
 */
function loadEnding(timeline: Timeline, index: number): Ending {
  const world = timeline.worldAt(index);
  const ending = endingOf(world);
  world.dispose();
  return ending;
}

export function endingOf(world: World): Ending {
  const isUp = world.nodes.map((node) => node.isUp);
  const faults = faultStatuses(world);
  return { states: statesOf(world), isUp, faults, mask: world.results.secrets.mask };
}

/** Snapshots every node's state. Nodes that don't support checkpoints mutate their state, so it has to be copied. */
function statesOf({ nodes }: World): Map<string, unknown> {
  return new Map(nodes.map(({ name, state, nodeKind }) => [name, nodeKind.canCheckpoint ? state : copyData(state)]));
}

/**
 * Returns each node's state right after it booted, keyed by event. The timeline doesn't record this, but it equals the
 * state before the node's next event.
 */
function findBootStates(
  events: readonly TimelineEvent[],
  finalStates: ReadonlyMap<string, unknown>,
): Map<TimelineEvent, Map<string, unknown>> {
  const next = new Map(finalStates);
  const found = new Map<TimelineEvent, Map<string, unknown>>();
  for (const event of events.toReversed()) {
    const booted = event.lines.filter(({ kind }) => kind === 'boot').map(({ node }) => node as string);
    if (booted.length > 0) found.set(event, new Map(booted.map((node) => [node, next.get(node)])));
    if (event.change !== undefined) next.set(event.header.node as string, event.change.before);
  }
  return found;
}
