/** Computes what a page shows of a run that it cannot execute, for example because it runs Node.js processes. */
import { describeEventsFrom, listExposed, buildOverview, RunModel, storyModelOf, storyOf } from '@barksim/debugger';
import { formatMicros, type Scenario, type StoryLine, type Timeline } from '@barksim/sim-core';
import type { ShownRun } from '../page/page-content.ts';
import { placesOf, timelineOf } from '../simulator/run-simulator.ts';
import type { SavedRun } from '../simulator/simulator.ts';
import { withShortBodies } from './cut-bodies.ts';
import { withCallNames } from './name-calls.ts';
import { filesOfFocus, listPlaces, readSources } from './read-sources.ts';

/** Earlier events have no details. They would make the page too large. */
const MAX_DETAILS = 2_000;
/** Events of overtime after the violation. They leave room for the details of the events before it. */
const LATER_EVENTS = 1_000;

/** Each step executes the run at least once. */
export const PRECOMPUTING_STEPS = ['running', 'finding the cause', 'listing events', 'reading variables'] as const;

/** Call this from the event loop if the scenario has processes. `onStep` is called before each step. */
export function precomputeRun(
  scenario: Scenario,
  saved: SavedRun,
  onStep: (step: (typeof PRECOMPUTING_STEPS)[number]) => void,
): Pick<ShownRun, 'precomputed' | 'different' | 'sources'> {
  const { violation } = saved;
  onStep('running');
  const timeline = timelineOf(
    scenario,
    saved,
    violation ? { shortOvertime: { violation, laterEvents: LATER_EVENTS } } : {},
  );
  if (!isSameRun(saved, timeline)) return { different: { fingerprint: timeline.fingerprint }, sources: [] };
  const model = new RunModel(timeline);
  onStep('finding the cause');
  const story = model.violation && storyOf(storyModelOf(model, saved), saved);
  onStep('listing events');
  const run = buildOverview(model, story && [...story.lines, ...describeOmission(timeline, saved)]);
  onStep('reading variables');
  const details = describeEventsFrom(model, Math.max(0, timeline.totalEvents + 1 - MAX_DETAILS));
  const world = timeline.worldAt(run.violation?.eventIndex ?? timeline.totalEvents);
  const places = listPlaces(run);
  const files = [...places.map(({ file }) => file), ...filesOfFocus(saved.story ?? story)];
  const sources = readSources(files, world.secrets.mask);
  const exposed = listExposed({ world, timeline });
  world.dispose();
  return {
    precomputed: { run: withShortBodies(withCallNames(run)), ...placesOf(story), details, places, exposed },
    sources,
  };
}

/**
 * A fingerprint covers a whole run. The timeline is shorter if it ends in the overtime, or at the violation of a
 * built-in rule, after which the saved run went on. The violation then takes the place of the fingerprint.
 */
function isSameRun(saved: SavedRun, timeline: Timeline): boolean {
  const isShorter = saved.violation?.title !== undefined || endsInOvertime(timeline, saved);
  if (!isShorter) return timeline.fingerprint === saved.fingerprint;
  return (['property', 'title', 'eventIndex', 'atMicros'] as const).every(
    (field) => timeline.violation?.[field] === saved.violation![field],
  );
}

function endsInOvertime({ totalEvents }: Timeline, { violation, events }: SavedRun): boolean {
  return violation !== undefined && totalEvents >= violation.eventIndex + LATER_EVENTS && totalEvents < events;
}

/** Returns a line if the timeline ends in the overtime of the saved run. */
function describeOmission(timeline: Timeline, saved: SavedRun): StoryLine[] {
  if (!endsInOvertime(timeline, saved)) return [];
  const { eventIndex, atMicros } = saved.violation!;
  const [shown, whole] = [timeline.endMicros, saved.simulatedMicros].map((micros) => formatMicros(micros));
  return [
    { eventIndex, atMicros, text: `This page ends at ${shown}. The saved run waits until ${whole} for the check` },
  ];
}
