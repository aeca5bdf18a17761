/** Walks back from a violation, from each event to its causes. */
import type { ReportedViolation, Timeline } from '@barksim/sim-core';
import { findCheckedValues } from '@barksim/sim-core/internal';
import type { Narration } from '../../model/narration.ts';
import type { ReplayedEvent } from '../../model/replayed-events.ts';
import type { RunModel } from '../../model/run-model.ts';
import { Causes, type Link, type NodeValue } from './causes.ts';
import { findWrittenValues, followInMessages, followInStates, type WrittenValues } from './written-values.ts';

/** An event has many causes, but only one message. So the way to its sender counts as a fraction of a step. */
const MESSAGE_STEP = 1 / 4;
/** Events that are further away are never told. */
const MAX_DISTANCE = 4;

/** An event that has led to the violation. */
export interface ChainEvent {
  readonly event: ReplayedEvent;
  /** Number of steps on the shortest way to the violation. */
  readonly distance: number;
  /** Its links to later events, nearest first. */
  readonly links: readonly ChainLink[];
}

export interface ChainLink extends Link {
  readonly distance: number;
  /** The later event. Undefined for a direct cause of the violation. */
  readonly effect: number | undefined;
}

/** Returns the events that have led to the violation, latest first. */
export function walkBack(model: RunModel, narration: Narration): ChainEvent[] {
  const causes = new Causes(narration);
  const { eventIndex, evidence } = model.violation!;
  const values = findWrittenValues(narration, [eventIndex, evidence]);
  const route = followInMessages(narration, values, model.nodes);
  // The route of a value is a fact, while any other cause within a black box is a guess.
  const maxDistance = route.length > 0 ? MESSAGE_STEP : MAX_DISTANCE;
  const reached = new Map<number, ChainLink[]>();
  const reach = (link: Link, distance: number, effect?: number): void => {
    if (distance > maxDistance) return;
    if (!reached.has(link.index)) reached.set(link.index, []);
    reached.get(link.index)!.push({ ...link, distance, effect });
  };
  const { certain, possible } = findRoots(model, narration, causes, values);
  for (const root of [...certain, ...route]) reach(root, 0);
  for (const root of possible) reach(root, 1);
  // Each cause is earlier than its effect, so an event has all its links when its turn comes.
  return narration.events.toReversed().flatMap((event) => {
    const links = reached.get(event.index)?.sort((a, b) => a.distance - b.distance);
    if (links === undefined) return [];
    const step = { event, distance: links[0]!.distance, links };
    for (const link of causes.of(event, followedValues(step))) {
      const isSender = link.message?.arrivals.includes(event.index) === true;
      reach(link, step.distance + (isSender ? MESSAGE_STEP : 1), event.index);
    }
    return step;
  });
}

/**
 * Returns an event that is wrong by itself, if the chain has one: the nearest that breaks an ignored rule before the
 * violation, or else the last that destroys the only copy of what a client has written.
 */
export function findCulprit(
  chain: readonly ChainEvent[],
  { firstRuleBreaks, violation }: Timeline,
): ChainEvent | undefined {
  const breaking = chain.filter(
    ({ event }) =>
      event.index !== violation?.eventIndex && firstRuleBreaks.some(({ eventIndex }) => eventIndex === event.index),
  );
  const [nearest] = breaking.sort((a, b) => a.distance - b.distance);
  return nearest ?? chain.find(({ links }) => links.some(({ losesLastCopy }) => losesLastCopy));
}

/** Returns the values through which the shortest ways from an event to the violation lead. */
export function followedValues({ links, distance }: ChainEvent): NodeValue[] {
  const values = links.flatMap((link) => (link.distance <= distance + 1 && link.value) || []);
  return [...new Map(values.map((value) => [`${value.node} ${value.path.join()}`, value])).values()];
}

/**
 * Returns the direct causes of the violation: its events, those that wrote what its check has read, and those that
 * moved the values of its operations. If the reads from a node are unknown, its last events are possible causes.
 */
function findRoots(
  model: RunModel,
  narration: Narration,
  causes: Causes,
  values: WrittenValues,
): Record<'certain' | 'possible', Link[]> {
  const { timeline, nodes } = model;
  const violation = model.violation!;
  const { eventIndex, evidence } = violation;
  const involved = violation.nodes.length > 0 ? violation.nodes : nodes.names;
  const hasStates = timeline.hasCheckpoints && eventIndex > 0;
  const checked = [...(hasStates ? findCheckedValues(timeline, eventIndex) : [])]
    .flatMap(([id, paths]) => paths.map((path) => ({ node: nodes.names[id]!, path })))
    .filter(({ node }) => involved.includes(node));
  const isUnread = (node: string): boolean =>
    !narration.clients.has(node) && !checked.some((each) => each.node === node);
  // The evidence of a conflict stands for its other node.
  const unread = evidence === undefined ? involved.filter(isUnread) : [];
  return {
    certain: [
      ...(isOfEvent(violation, narration) ? [{ index: eventIndex }] : findLastOfEachKind(narration, involved)),
      ...(evidence === undefined ? [] : [{ index: evidence }]),
      ...causes.writersOf(checked, eventIndex + 1),
      ...(hasStates ? followInStates(narration, values) : []),
    ],
    possible: [
      ...unread.flatMap((node) => causes.lastStepsOf(node, eventIndex)),
      ...findLastOfEachKind(narration, unread),
    ],
  };
}

/** False if the violation is that something has not happened in time, or by the end of the run. */
export function isOfEvent({ eventIndex, atMicros }: ReportedViolation, narration: Narration): boolean {
  const event = narration.eventAt(eventIndex);
  return event?.atMicros === atMicros && event.header.kind !== 'deadline' && event.header.kind !== 'liveness';
}

/** Returns what the nodes keep doing instead of making progress. */
function findLastOfEachKind({ events }: Narration, nodes: readonly string[]): Link[] {
  const last = new Map<string, Link>();
  for (const { index, header } of events)
    if (nodes.includes(header.node!)) last.set(`${header.node} ${header.type} ${header.from}`, { index });
  return [...last.values()];
}
