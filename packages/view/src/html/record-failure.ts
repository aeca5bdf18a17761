/** Records a failure that a page cannot execute, for example because it runs Node.js processes. */
import { describeEventsFrom, listExposed, recordOverview, RunModel, storyModelOf, storyOf } from '@barksim/debugger';
import { formatMicros, type Failure, type Scenario, type StoryLine, type Timeline } from '@barksim/sim-core';
import type { RunRecording } from '../page/page-content.ts';
import { timelineOf } from '../simulator/run-simulator.ts';
import type { DifferentRun } from '../simulator/simulator.ts';
import { withShortBodies } from './cut-bodies.ts';
import { withCallNames } from './name-calls.ts';
import { listPlaces, readSources } from './read-sources.ts';

/** Earlier events have no details. They would make the page too large. */
const MAX_DETAILS = 2_000;
/** Events of overtime after the violation. They leave room for the details of the events before it. */
const LATER_EVENTS = 1_000;

/** Each step executes the run at least once. */
export const RECORDING_STEPS = ['running', 'finding the cause', 'listing events', 'reading variables'] as const;

/** Call this from the event loop if the scenario has processes. `onStep` is called before each step. */
export function recordFailure(
  scenario: Scenario,
  failure: Failure,
  onStep: (step: (typeof RECORDING_STEPS)[number]) => void,
): RunRecording | DifferentRun {
  onStep('running');
  const timeline = timelineOf(scenario, failure, {
    shortOvertime: { violation: failure.violation, laterEvents: LATER_EVENTS },
  });
  if (!isRunOf(failure, timeline)) return { fingerprint: timeline.fingerprint };
  const model = new RunModel(timeline);
  onStep('finding the cause');
  const story = model.violation && [
    ...storyOf(storyModelOf(model, failure), failure).lines,
    ...describeOmission(timeline, failure),
  ];
  onStep('listing events');
  const run = recordOverview(model, story);
  onStep('reading variables');
  const details = describeEventsFrom(model, Math.max(0, timeline.totalEvents + 1 - MAX_DETAILS));
  const world = timeline.worldAt(run.violation?.eventIndex ?? timeline.totalEvents);
  const places = listPlaces(run);
  const sources = readSources(
    places.map(({ file }) => file),
    world.secrets.mask,
  );
  const exposed = listExposed({ world, timeline });
  world.dispose();
  return { run: withShortBodies(withCallNames(run)), details, places, sources, exposed };
}

/** A fingerprint covers a whole run. If the overtime is cut short, the violation takes its place. */
function isRunOf(failure: Failure, timeline: Timeline): boolean {
  if (!endsInOvertime(timeline, failure)) return timeline.fingerprint === failure.fingerprint;
  return (['property', 'eventIndex', 'atMicros'] as const).every(
    (field) => timeline.violation?.[field] === failure.violation[field],
  );
}

function endsInOvertime({ totalEvents }: Timeline, failure: Failure): boolean {
  return totalEvents >= failure.violation.eventIndex + LATER_EVENTS && totalEvents < failure.events;
}

/** Returns a line if the timeline ends in the overtime of the failure. */
function describeOmission(timeline: Timeline, failure: Failure): StoryLine[] {
  const { eventIndex, atMicros } = failure.violation;
  if (!endsInOvertime(timeline, failure)) return [];
  const [shown, whole] = [timeline.endMicros, failure.simulatedMicros].map((micros) => formatMicros(micros));
  return [
    { eventIndex, atMicros, text: `This page ends at ${shown}. The saved run waits until ${whole} for the check` },
  ];
}
