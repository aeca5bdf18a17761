/** Chooses the one place to look: an event of the story, and the line at which its handler had its effect. */
import type { Focus, ReportedViolation, SourcePlace, Timeline } from '@barksim/sim-core';
import { AccessRecorder, placeOfCaller, type StatePath } from '@barksim/sim-core/internal';
import type { Narration } from '../../model/narration.ts';
import type { RecordedEvent } from '../../model/recorded-events.ts';
import type { ChainEvent } from './chain.ts';
import { changedFields, overlaps } from './value-history.ts';

/** Returns the event of a step, its node, and the line. */
export function focusOn(step: ChainEvent, narration: Narration, timeline: Timeline): Focus {
  const { index: eventIndex, changes, accesses } = step.event;
  const place = accesses && findPlace(step, narration, timeline);
  return { eventIndex, node: changes[0]!.node, ...(place && { place }) };
}

/**
 * Returns the culprit, or else the nearest event of the system under test, because a client only shows what is wrong.
 * A restart is innocent too: if it has lost a value, returns the event that wrote this value and did not save it.
 * `told` has the nearest event first.
 */
export function chooseFocus(
  told: readonly ChainEvent[],
  { clients }: Narration,
  { evidence }: ReportedViolation,
  culprit: ChainEvent | undefined,
): ChainEvent | undefined {
  const ofNodes = [...(culprit ? [culprit] : []), ...told].filter(({ event }) => event.changes.length > 0);
  const isSuspect = (step: ChainEvent): boolean =>
    step === culprit || (step.event.index !== evidence && step.event.changes.some(({ node }) => !clients.has(node)));
  const nearest = ofNodes.find(isSuspect) ?? ofNodes[0];
  const isBoot = ({ event }: ChainEvent): boolean => event.changes.some(({ hasBooted }) => hasBooted);
  const writersFor = (reader: ChainEvent | undefined): ChainEvent[] =>
    ofNodes.filter(({ links }) => links.some(({ value, effect }) => value && reader && effect === reader.event.index));
  if (nearest === undefined || (nearest.distance === 0 && !isBoot(nearest))) return nearest;
  const restart = isBoot(nearest) ? nearest : writersFor(nearest).find(isBoot);
  return writersFor(restart)[0] ?? nearest;
}

/**
 * Executes the event again. Returns the last line that sends a message or writes a value on the shortest way to the
 * violation. Without one, returns the line of its most unusual change, of any effect, or of its last read.
 */
function findPlace(step: ChainEvent, narration: Narration, timeline: Timeline): SourcePlace | undefined {
  const links = step.links.filter(({ distance }) => distance === step.distance);
  const unusual = findRarestChange(step.event, narration);
  const places: Partial<Record<'followed' | 'unusual' | 'effect' | 'read', SourcePlace>> = {};
  const note = (kind: keyof typeof places): void => {
    const place = placeOfCaller();
    if (place !== undefined) places[kind] = place;
  };
  const onSend = (type: string | undefined): void =>
    note(links.some(({ message }) => message?.line.type === type) ? 'followed' : 'effect');
  const onDiskWrite = (): void => note(links.some(({ isOnDisk }) => isOnDisk) ? 'followed' : 'effect');
  const onState = (path: StatePath, isWrite: boolean): void => {
    if (isWrite && links.some(({ value }) => value && overlaps(path, value.path))) note('followed');
    else if (isWrite && path[0] === unusual) note('unusual');
    else if (unusual === undefined && places.effect === undefined) note('read');
  };
  const { index } = step.event;
  const world = timeline.worldAt(index - 1, () => (line) => {
    if (line.i === index && line.kind === 'send') onSend(line.type);
  });
  world.runThroughImmer(
    new AccessRecorder(world, { onState, onDiskWrite, onAwaitingSync: ({ type }) => onSend(type) }),
  );
  try {
    timeline.advance(world, index);
  } finally {
    world.dispose();
  }
  return places.followed ?? places.unusual ?? places.effect ?? places.read;
}

/** Of the fields that an event changes, returns the one that its node changes least often. */
function findRarestChange(event: RecordedEvent, { events }: Narration): string | undefined {
  const ofNode = events.filter(({ header }) => header.node === event.header.node).flatMap(changedFields);
  const countOf = (field: string): number => ofNode.filter((other) => other === field).length;
  return changedFields(event).sort((a, b) => countOf(a) - countOf(b))[0];
}
