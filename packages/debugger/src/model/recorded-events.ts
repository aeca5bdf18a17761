/** The events of a part of a run, with the states of the affected nodes before and after each event. */
import type { Timeline, TimelineEvent } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';

export interface RecordedEvent extends TimelineEvent {
  /** The node of the event, even if its state has not changed, and the nodes that booted. */
  readonly changes: readonly NodeChange[];
}

export interface NodeChange {
  readonly node: string;
  readonly hasBooted: boolean;
  readonly before: unknown;
  readonly after: unknown;
}

export interface RecordedRun {
  readonly events: readonly RecordedEvent[];
  /** The states of all nodes before the first event. */
  readonly firstStates: ReadonlyMap<string, unknown>;
}

/** Returns the events from `first` on. `finalWorld` is the world after the last one. */
export function recordEvents(timeline: Timeline, first: number, finalWorld: World): RecordedRun {
  // A run that fails at boot has no events.
  const events = finalWorld.eventCount === 0 ? [] : timeline.eventsBetween(first, finalWorld.eventCount, true);
  const bootStates = findBootStates(events, statesOf(finalWorld));
  const firstWorld = timeline.worldAt(first - 1);
  const firstStates = statesOf(firstWorld);
  firstWorld.dispose();
  const states = new Map(firstStates);
  const recorded = events.map((event): RecordedEvent => {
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
    return { ...event, changes };
  });
  return { events: recorded, firstStates };
}

function statesOf({ nodes }: World): Map<string, unknown> {
  return new Map(nodes.map(({ name, state }) => [name, state]));
}

/**
 * The states of nodes that booted, by event. The timeline does not record them, but they are the states before the next
 * event of the node.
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
