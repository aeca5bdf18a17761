/** Shows which handler threw an exception. */
import { NO_EXCEPTION, type ReportedViolation } from '@barksim/sim-core';
import { withRemark } from '../../model/run-event.ts';
import { firstLineOf } from '../../model/trace-facts.ts';
import type { ComposedStory } from '../compose-story.ts';
import { excerpt } from '../facts/excerpts.ts';

const ERROR_WIDTH = 100;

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
