/** Chooses the one place to look: an event of the story, and the line at which its handler had its effect. */
import { NO_EXCEPTION, type Focus, type ReportedViolation, type SourcePlace, type Timeline } from '@barksim/sim-core';
import { AccessTracker, placeOfCaller, type StatePath } from '@barksim/sim-core/internal';
import type { Narration } from '../../model/narration.ts';
import type { ReplayedEvent } from '../../model/replayed-events.ts';
import type { RunModel } from '../../model/run-model.ts';
import type { ChainEvent } from './chain.ts';
import { changedFields, overlaps } from '../../model/value-history.ts';

/** Below this distance, the chain has passed through only one value. */
const DIRECT_DISTANCE = 2;

/** The code in such a file is the test, unless all nodes are in it. */
const SCENARIO_FILE = /\.sim\.\w+$/;

/**
 * Returns the place to look at. If the line of the suspect belongs to the test, takes the nearest event of another node
 * whose line does not. `told` has the nearest event first.
 */
export function findFocus(
  told: readonly ChainEvent[],
  { model: { violation, timeline }, narration }: { readonly model: RunModel; readonly narration: Narration },
  culprit: ChainEvent | undefined,
): Focus | undefined {
  const ofNodes = told.filter(({ event }) => event.changes.length > 0).sort((a, b) => a.distance - b.distance);
  const suspect = chooseSuspect(ofNodes, narration, violation!, culprit);
  if (suspect === undefined) return undefined;
  const nodeOf = ({ event }: ChainEvent): string => event.changes[0]!.node;
  const focusOn = (step: ChainEvent): Focus => {
    const place = step.event.accesses && findPlace(step, narration, timeline);
    return { eventIndex: step.event.index, node: nodeOf(step), ...(place && { place }) };
  };
  const focus = focusOn(suspect);
  if (violation!.property === NO_EXCEPTION || !SCENARIO_FILE.test(focus.place?.file ?? '')) return focus;
  const nearestOfEach = ofNodes.filter((step) => step === ofNodes.find((other) => nodeOf(other) === nodeOf(step)));
  return nearestOfEach.map(focusOn).find(({ place }) => place && !SCENARIO_FILE.test(place.file)) ?? focus;
}

/**
 * Returns the culprit, or else the nearest event of the system under test, because a client only shows what is wrong.
 * If that event only completes a conflict or passes on a result, the handling of a fault is more suspect.
 */
function chooseSuspect(
  ofNodes: readonly ChainEvent[],
  narration: Narration,
  { eventIndex, evidence, nodes }: ReportedViolation,
  culprit: ChainEvent | undefined,
): ChainEvent | undefined {
  const ofSystem = ofNodes.filter(
    ({ event }) => event.index !== evidence && event.changes.some(({ node }) => !narration.clients.has(node)),
  );
  const isBoot = ({ event }: ChainEvent): boolean => event.changes.some(({ hasBooted }) => hasBooted);
  const writersFor = ({ event }: ChainEvent): ChainEvent[] =>
    ofNodes.filter(({ links }) => links.some(({ value, effect }) => value !== undefined && effect === event.index));
  const meetsFault = (step: ChainEvent): boolean =>
    step.distance < DIRECT_DISTANCE &&
    step.links.some(({ value }) => value !== undefined) &&
    (isBoot(step) || narration.fates.describeArrival(step.event.index) !== '');
  const nearest = ofSystem[0] ?? ofNodes[0];
  const isWrongByItself = nearest?.distance === 0 && (nearest.event.index !== eventIndex || nodes.length < 2);
  const suspect =
    ofNodes.find(({ event }) => event === culprit?.event) ??
    (isWrongByItself ? undefined : ofSystem.find(meetsFault)) ??
    nearest;
  // A restart that loses a value is innocent. The event that wrote the value has not saved it.
  return suspect && isBoot(suspect) ? (writersFor(suspect)[0] ?? suspect) : suspect;
}

/**
 * Executes the event again. Returns the last line that sends a message or writes a value on the shortest way to the
 * violation. Without one, returns the line of its first unusual change, of any effect, or of its last read. A handler
 * that throws counts with its last access of any kind.
 */
function findPlace(step: ChainEvent, narration: Narration, timeline: Timeline): SourcePlace | undefined {
  const links = step.links.filter(({ distance }) => distance === step.distance);
  const unusual = findUnusualChanges(step.event, narration);
  const places: Partial<Record<'followed' | 'unusual' | 'effect' | 'read', SourcePlace>> = {};
  const { violation } = timeline;
  const throws = violation?.property === NO_EXCEPTION && violation.eventIndex === step.event.index;
  const note = (kind: keyof typeof places): void => {
    const place = placeOfCaller();
    if (place !== undefined) places[throws ? 'followed' : kind] = place;
  };
  const onSend = (type: string | undefined): void =>
    note(links.some(({ message }) => message?.line.type === type) ? 'followed' : 'effect');
  const onDiskWrite = (): void => note(links.some(({ isOnDisk }) => isOnDisk) ? 'followed' : 'effect');
  const onState = (path: StatePath, isWrite: boolean): void => {
    if (isWrite && links.some(({ value }) => value && overlaps(path, value.path))) note('followed');
    else if (isWrite && places.unusual === undefined && unusual.includes(String(path[0]))) note('unusual');
    else if (unusual.length === 0 && places.effect === undefined) note('read');
  };
  const { index } = step.event;
  const world = timeline.worldAt(index - 1, () => (line) => {
    if (line.i === index && line.kind === 'send') onSend(line.type);
  });
  world.runThroughImmer(new AccessTracker(world, { onState, onDiskWrite, onAwaitingSync: ({ type }) => onSend(type) }));
  try {
    timeline.advance(world, index);
  } finally {
    world.dispose();
  }
  return places.followed ?? places.unusual ?? places.effect ?? places.read;
}

/** Of the fields that an event changes, returns the half that events of its type change least often. */
function findUnusualChanges(event: ReplayedEvent, { events }: Narration): string[] {
  const ofType = events.filter(({ header }) => header.type === event.header.type).flatMap(changedFields);
  const counts = new Map(
    changedFields(event).map((field) => [field, ofType.filter((other) => other === field).length]),
  );
  const median = [...counts.values()].sort((a, b) => a - b)[(counts.size - 1) >> 1]!;
  return [...counts].flatMap(([field, count]) => (count <= median ? field : []));
}
