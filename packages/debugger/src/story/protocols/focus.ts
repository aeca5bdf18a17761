/** Chooses the event of the story to look at first. */
import type { Focus, ReportedViolation } from '@barksim/sim-core';
import { focusOn } from '../../model/event-focus.ts';
import type { Narration } from '../../model/narration.ts';
import type { RunModel } from '../../model/run-model.ts';
import type { ChainEvent } from './chain.ts';

/** Below this distance, the chain has passed through only one value. */
const DIRECT_DISTANCE = 2;

/** `told` has the nearest event first. */
export function findFocus(
  told: readonly ChainEvent[],
  { model, narration }: { readonly model: RunModel; readonly narration: Narration },
  culprit: ChainEvent | undefined,
): Focus | undefined {
  const ofNodes = told.filter(({ event }) => event.changes.length > 0).sort((a, b) => a.distance - b.distance);
  const suspect = chooseSuspect(ofNodes, narration, model.violation!, culprit);
  return suspect && focusOn(model, narration, suspect.event.index, suspect.event.changes[0]!.node);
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
