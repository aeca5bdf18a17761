/**
 * Limits how many stack traces are captured for a story (a report's "What happened" section). Finding a call's source
 * line requires a stack trace for every promise, which in a large program costs more than the run itself. So we draft
 * the story first, and then capture stack traces only near the draft's events.
 */
import type { Failure, Scenario, Timeline, TraceLine } from '@barksim/sim-core';
import { ACTIVITY_KINDS, groupByEvent } from '@barksim/sim-core/internal';
import { ActivityCollector } from '../model/activity-collector.ts';
import type { RunActivity } from '../model/run-activity.ts';
import { RunModel, timelineOfFailure, type StoryFailure } from '../model/run-model.ts';
import { RunNodes } from '../model/run-nodes.ts';
import { composeStory } from './compose-story.ts';
import { FREE_ORIGINS, MAX_EVENTS } from './facts/facts.ts';
import { listFacts } from './facts/list-facts.ts';
import { listLastCalls } from './remarks/lost-connections.ts';

/** Start capturing stack traces this many events before a call, since the caller may first wait for a connection. */
const LEAD_EVENTS = 50;

/**
 * Returns the `RunModel` from which to build a report's story (its "What happened" section). For a service, the story
 * depends on how long the run continues and which stack traces it captures, so this replays the run unless `model` has
 * already recorded what is needed.
 */
export function storyModelOf(model: RunModel, { foundIn }: Pick<Failure, 'foundIn'>): RunModel {
  const { scenario, seed, serverRecordings, bug = null, untilMicros, endMicros } = model.timeline;
  const violation = model.violation!;
  if (scenario.extension === undefined) return model;
  const endsLikeReplay = violation.property === 'finalCheck' || [untilMicros, endMicros].includes(violation.atMicros);
  if (endsLikeReplay && model.recordedOrigins <= FREE_ORIGINS) return model;
  const plan = { ...model.timeline.plan, ...(serverRecordings && { serverRecordings }) };
  const options = { bug, untilMicros };
  return modelForStory(scenario, { seed, plan, options, violation, ...(foundIn && { foundIn }) });
}

/**
 * Replays a failure without stack traces to see which events the report will show. Returns a `RunModel` that, in a
 * large run, captures stack traces only near those events.
 */
export function modelForStory(scenario: Scenario, failure: StoryFailure): RunModel {
  const { violation } = failure;
  // State machines don't need stack traces, and tracing would slow them down.
  if (scenario.extension === undefined) return new RunModel(timelineOfFailure(scenario, failure), violation);
  const collector = new ActivityCollector(undefined, () => false);
  const lines: TraceLine[] = [];
  const timeline = timelineOfFailure(scenario, failure, {
    trace(line) {
      collector.trace(line);
      const age = violation.eventIndex - line.i;
      if (line.i > 0 && age >= 0 && age <= MAX_EVENTS && !ACTIVITY_KINDS.has(line.kind)) lines.push(line);
    },
    wantsOrigin: (eventIndex) => collector.wantsOrigin(eventIndex),
  });
  if (collector.originCount <= FREE_ORIGINS) return new RunModel(timeline, violation);
  const near = findEventsNearDraft(timeline, failure, lines, collector.finish());
  return new RunModel(timeline, violation, (eventIndex) => near[eventIndex] === 1);
}

/**
 * Flags the events that need stack traces. Drafts the report's "What happened" section without any, then flags the
 * events near each call that the draft mentions, and near the last call on each lost connection.
 */
function findEventsNearDraft(
  { scenario, plan, bug, totalEvents, endMicros }: Timeline,
  { violation, foundIn }: StoryFailure,
  trace: readonly TraceLine[],
  activity: RunActivity,
): Uint8Array {
  const nodes = new RunNodes(scenario, plan, bug);
  const events = groupByEvent(trace);
  const { lines } = composeStory({
    facts: listFacts(events, activity, nodes),
    activity,
    violation,
    isShrunk: foundIn !== undefined,
    nodeNames: nodes.names,
    blackBoxes: nodes.blackBoxes,
    tester: scenario.extension?.work?.node,
    healthyCalls: undefined,
  });
  const calls = new Map(activity.calls.map((call) => [call.id, call]));
  const near = new Uint8Array(totalEvents + 1);
  for (const { eventIndex, call: id } of lines) {
    const call = calls.get(id ?? '');
    const [first, last] =
      call === undefined ? [eventIndex, eventIndex] : [call.start.eventIndex, (call.end ?? violation).eventIndex];
    near.fill(1, Math.max(1, first - LEAD_EVENTS), last + 1);
  }
  for (const { start, end = start } of listLastCalls(activity, endMicros)) {
    near.fill(1, Math.max(1, start.eventIndex - LEAD_EVENTS), start.eventIndex + 1);
    near[end.eventIndex] = 1;
  }
  return near;
}
