/** Shows which handler threw an exception, and what the nodes printed if they failed at once. */
import { NO_EXCEPTION, type ReportedViolation, type Timeline } from '@barksim/sim-core';
import { withRemark, type PlacedSentence } from '../../model/run-event.ts';
import { firstLineOf } from '../../model/trace-facts.ts';
import type { ComposedStory } from '../compose-story.ts';
import { excerpt } from '../facts/excerpts.ts';

const ERROR_WIDTH = 100;
const MAX_BOOT_LINES = 12;

/** Returns the last output of a run that failed during its first boot, and so has no events to choose from. */
export function describeBootOutput(timeline: Timeline): PlacedSentence[] {
  const notes = timeline.eventAt(0).lines.filter(({ kind, type }) => kind === 'note' && type !== 'detail');
  return notes
    .slice(-MAX_BOOT_LINES)
    .map(({ node, data }) => ({ eventIndex: 0, atMicros: 0, text: `${node}: ${firstLineOf(String(data))}` }));
}

/**
 * Appends "throws …" to the story line for the handler that threw. A node's first boot has no story line, so one is
 * created if the exception happened there.
 */
export function withException(story: ComposedStory, violation: ReportedViolation): ComposedStory {
  const { property, eventIndex, atMicros, seen, nodes } = violation;
  if (property !== NO_EXCEPTION) return story;
  const node = nodes[0]!;
  const boot = { eventIndex, atMicros, node, text: `${node} starts`, isMarked: true } as const;
  const whole: ComposedStory = eventIndex === 0 ? { ...story, lines: [boot], focus: { eventIndex, node } } : story;
  const last = whole.lines.findLast((line) => line.eventIndex === eventIndex && line.node === node);
  const remark = `throws ${excerpt(firstLineOf(seen), ERROR_WIDTH)}`;
  return { ...whole, lines: whole.lines.map((line) => (line === last ? withRemark(line, remark) : line)) };
}
