/** Describes a part of a run in sentences. A story is about the events that led to a violation instead. */
import type { Timeline } from '@barksim/sim-core';
import { RunNarrator } from './narrate-run.ts';
import { recordEvents, type RecordedEvent } from './recorded-events.ts';
import type { RunStep } from './run-step.ts';
import type { ToldEvent } from './told-event.ts';

/** Returns the sentences about the events from `first` to `last`, in order. */
export function tellEvents(timeline: Timeline, first: number, last: number): ToldEvent[] {
  const { narrator, events } = narrate(timeline, first, last);
  return events.flatMap((event) => narrator.tell(event));
}

/** Describes the events from `first` to `last`, with their messages. Throws what a narrator throws. */
export function narrateEvents(timeline: Timeline, first: number, last: number): RunStep[] {
  const { narrator, events } = narrate(timeline, first, last);
  return narrator.stepsOf(
    events,
    events.flatMap((event) => narrator.tell(event)),
  );
}

/** Number of earlier events that a narrator sees, because some sentences depend on them. */
const EVENTS_BEFORE = 1_000;

/** Describes one event: what it changed, and what its node sent. */
export function tellEvent(timeline: Timeline, index: number): string {
  const { narrator, events } = narrate(timeline, index - EVENTS_BEFORE, index);
  const told = events.flatMap((event) => narrator.tell(event)).filter(({ eventIndex }) => eventIndex === index);
  const event = events.at(-1)!;
  const { node } = event.header;
  const texts = narrator.stepOf(event, told).sentences.map(({ text }) => text);
  const sent = node === undefined || told.length === 0 ? '' : narrator.describeSent(node, event.lines);
  return [...texts, ...(sent === '' ? [] : [`it sends ${sent}`])].join('; ');
}

function narrate(
  timeline: Timeline,
  first: number,
  last: number,
): { readonly narrator: RunNarrator; readonly events: readonly RecordedEvent[] } {
  const world = timeline.worldAt(last);
  const run = recordEvents(timeline, Math.max(1, first), world);
  world.dispose();
  const { nodes } = timeline.scenario.build(timeline.plan, timeline.bug);
  return { narrator: new RunNarrator(nodes, run), events: run.events };
}
