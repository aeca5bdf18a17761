/** Precomputes the page's data for runs that a browser can't execute, such as runs with Node.js processes. */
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
import { timelineOf } from '../simulator/run-simulator.ts';
import type { SavedRun } from '../simulator/simulator.ts';
import { withShortBodies } from './cut-bodies.ts';
import { withCallNames } from './name-calls.ts';
import { filesOfFocus, listPlaces, readSources } from './read-sources.ts';

/** The number of events, counting back from the end, whose details are embedded. This limits the page size. */
const MAX_DETAILS = 2_000;

export const PRECOMPUTING_STEPS = ['running', 'listing events', 'finding the cause', 'reading variables'] as const;

/**
 * Executes the run twice: once to find its credentials, so that they can be masked throughout, and again to record it.
 * If the scenario has processes, call this through `callFromEventLoop`. `onStep` reports progress. Use the returned
 * `mask` to hide the run's credentials in any additional source files.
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
    // Some credentials, such as those in SQLite statements, are only found when tracing is on.
    listener: { trace() {}, wantsOrigin: () => false },
  });
  if (!isSameRun(saved, timeline)) return { different: { fingerprint: timeline.fingerprint }, sources: [] };
  const model = new RunModel(timeline);
  let story: Story | undefined;
  const buildStory = (): StoryLine[] | undefined => {
    onStep('finding the cause');
    story = model.violation && reportedStoryOf(model, saved);
    return story && [...story.lines, ...describeOmission(timeline, saved)];
  };
  const nodeDetails: NodeDetails[] = [];
  let exposed: ExposedValue[] = [];
  let mask!: <Value>(value: Value) => Value;
  onStep('listing events');
  const { run, fields } = buildOverview(model, buildStory, (world) => {
    const { eventCount, nodes, queue } = world;
    const node = eventCount === 0 ? undefined : nodes[queue.node]?.name;
    if (eventCount > timeline.totalEvents - MAX_DETAILS) nodeDetails.push(describeNodes(model, world, node));
    if (eventCount === (model.violation?.eventIndex ?? timeline.totalEvents))
      exposed = listExposed({ world, timeline });
    mask = world.results.secrets.mask;
  });
  onStep('reading variables');
  const reasons = model.findReasonsFrom(nodeDetails[0]!.index);
  const details = nodeDetails.map((each, at) =>
    detailsOf(model, each, mask, { ids: fields?.ids, reasons: reasons[at] }),
  );
  // Fields are recorded for every event only if the run has no checkpoints.
  const first = (timeline.hasCheckpoints ? nodeDetails : run.events)[0]!.index;
  const tables = fields?.tablesBetween(first, timeline.totalEvents);
  const places = listPlaces(run);
  const files = [...places.map(({ file }) => file), ...filesOfFocus(story)];
  return {
    precomputed: {
      run: withShortBodies(withCallNames(run)),
      ...(story?.focus && { focus: story.focus }),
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
 * Whether the replay in `timeline` reproduces the saved run. Normally this compares fingerprints, which hash a whole
 * run. But a replay may stop early after a missed deadline or a built-in rule's violation, so in those cases it
 * compares the violations instead.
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

/**
 * A saved run may have continued past a missed deadline to see if the check would pass later. If the HTML report leaves
 * out some of that time, returns a line that says so.
 */
function describeOmission(timeline: Timeline, saved: SavedRun): StoryLine[] {
  if (!endsInOvertime(timeline, saved)) return [];
  const { eventIndex, atMicros } = saved.violation!;
  const [shown, whole] = [timeline.endMicros, saved.simulatedMicros].map((micros) => formatMicros(micros));
  const text = `This page ends at ${shown}. The saved run continued until ${whole} to see if the check would pass`;
  return [{ eventIndex, atMicros, text }];
}
