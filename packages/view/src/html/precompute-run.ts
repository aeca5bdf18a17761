/** Computes what a page shows of a run that it cannot execute, for example because it runs Node.js processes. */
import {
  buildOverview,
  describeNodes,
  detailsOf,
  LATER_EVENTS,
  listExposed,
  reportedStoryOf,
  RunModel,
  toSavedStory,
  type ExposedValue,
  type NodeDetails,
} from '@barksim/debugger';
import { formatMicros, type Scenario, type Story, type StoryLine, type Timeline } from '@barksim/sim-core';
import type { ShownRun } from '../page/page-content.ts';
import { placesOf, timelineOf } from '../simulator/run-simulator.ts';
import type { SavedRun } from '../simulator/simulator.ts';
import { withShortBodies } from './cut-bodies.ts';
import { withCallNames } from './name-calls.ts';
import { filesOfFocus, listPlaces, readSources } from './read-sources.ts';

/** Earlier events have no details. They would make the page too large. */
const MAX_DETAILS = 2_000;

export const PRECOMPUTING_STEPS = ['running', 'listing events', 'finding the cause', 'reading variables'] as const;

/**
 * Executes the run twice: first to learn its credentials, which the page masks from the start, and then to record it.
 * Call this from the event loop if the scenario has processes. `onStep` is called before each step.
 * `mask` hides the run's credentials in further sources.
 */
export function precomputeRun(
  scenario: Scenario,
  saved: SavedRun,
  onStep: (step: (typeof PRECOMPUTING_STEPS)[number]) => void,
): Pick<ShownRun, 'precomputed' | 'different' | 'sources'> & Pick<SavedRun, 'story'> & { mask?(text: string): string } {
  const { violation } = saved;
  onStep('running');
  const timeline = timelineOf(scenario, saved, {
    ...(violation && { shortOvertime: { violation, laterEvents: LATER_EVENTS } }),
    // Only a traced run finds all credentials, such as those in SQLite statements.
    listener: { trace() {}, wantsOrigin: () => false },
  });
  if (!isSameRun(saved, timeline)) return { different: { fingerprint: timeline.fingerprint }, sources: [] };
  const model = new RunModel(timeline);
  let story: Story | undefined;
  const tell = (): StoryLine[] | undefined => {
    onStep('finding the cause');
    story = model.violation && reportedStoryOf(model, saved);
    return story && [...story.lines, ...describeOmission(timeline, saved)];
  };
  const ofNodes: NodeDetails[] = [];
  let exposed: ExposedValue[] = [];
  let mask!: <Value>(value: Value) => Value;
  onStep('listing events');
  const { run, fields } = buildOverview(model, tell, (world) => {
    const { eventCount, nodes, queue } = world;
    const node = eventCount === 0 ? undefined : nodes[queue.node]?.name;
    if (eventCount > timeline.totalEvents - MAX_DETAILS) ofNodes.push(describeNodes(model, world, node));
    if (eventCount === (model.violation?.eventIndex ?? timeline.totalEvents))
      exposed = listExposed({ world, timeline });
    mask = world.secrets.mask;
  });
  onStep('reading variables');
  const reasons = model.findReasonsFrom(ofNodes[0]!.index);
  const details = ofNodes.map((each, at) => detailsOf(model, each, mask, { ids: fields?.ids, reasons: reasons[at] }));
  // Only a run without checkpoints has been recorded as a whole.
  const first = (timeline.hasCheckpoints ? ofNodes : run.events)[0]!.index;
  const tables = fields?.tablesBetween(first, timeline.totalEvents);
  const places = listPlaces(run);
  const files = [...places.map(({ file }) => file), ...filesOfFocus(story)];
  return {
    precomputed: {
      run: withShortBodies(withCallNames(run)),
      ...placesOf(story),
      details,
      ...(tables && { fields: { first, tables } }),
      places,
      exposed: mask(exposed),
    },
    sources: readSources(files, mask),
    mask,
    ...(story && story.lines.length > 0 && { story: toSavedStory(story) }),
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
  return violation !== undefined && totalEvents > violation.eventIndex && totalEvents < events;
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
