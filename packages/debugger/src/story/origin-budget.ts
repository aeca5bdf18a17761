/**
 * Limits how many stack traces are captured for a story (a report's "What happened" section). Finding a call's source
 * line requires a stack trace for every promise, which in a large program costs more than the run itself. So we draft
 * the story first, and then capture stack traces only near the draft's events.
 */
import type { Failure, Scenario } from '@barksim/sim-core';
import { RunModel, timelineOfFailure, type StoryFailure } from '../model/run-model.ts';
import { composeStory } from './compose-story.ts';
import { FREE_ORIGINS, MAX_EVENTS } from './facts/facts.ts';
import { gatherFacts } from './facts/list-facts.ts';
import { findLastLosses } from './remarks/lost-connections.ts';
import { ActivityCollector } from '../model/activity-collector.ts';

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
  const counter = new ActivityCollector(undefined, () => false);
  const timeline = timelineOfFailure(scenario, failure, counter);
  if (counter.originCount <= FREE_ORIGINS) return new RunModel(timeline, violation);
  const near = findEventsNearDraft(new RunModel(timeline, violation, () => false), failure);
  return new RunModel(timeline, violation, (eventIndex) => near[eventIndex] === 1);
}

/**
 * Flags the events that need stack traces. Drafts the report's "What happened" section without any, then flags the
 * events near each call that the draft mentions, and near the last call on each lost connection.
 */
function findEventsNearDraft(model: RunModel, { violation, foundIn }: StoryFailure): Uint8Array {
  const run = gatherFacts(model, model.narrate(violation.eventIndex - MAX_EVENTS, violation.eventIndex));
  const { lines } = composeStory({ ...run, isShrunk: foundIn !== undefined, healthyCalls: undefined });
  const calls = new Map(run.activity.calls.map((call) => [call.id, call]));
  const near = new Uint8Array(model.timeline.totalEvents + 1);
  for (const { eventIndex, call: id } of lines) {
    const call = calls.get(id ?? '');
    const [first, last] =
      call === undefined ? [eventIndex, eventIndex] : [call.start.eventIndex, (call.end ?? violation).eventIndex];
    near.fill(1, Math.max(1, first - LEAD_EVENTS), last + 1);
  }
  for (const { start, end = start } of findLastLosses(run).map(({ lastCall }) => lastCall)) {
    near.fill(1, Math.max(1, start.eventIndex - LEAD_EVENTS), start.eventIndex + 1);
    near[end.eventIndex] = 1;
  }
  return near;
}
