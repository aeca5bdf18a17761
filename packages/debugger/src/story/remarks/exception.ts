/** Shows which handler threw an exception, and what the nodes printed if they failed at once. */
import { NO_EXCEPTION, type Timeline } from '@barksim/sim-core';
import { withRemark, type PlacedSentence } from '../../model/run-event.ts';
import { firstLineOf, placeOfException } from '../../model/trace-facts.ts';
import type { ComposedStory } from '../compose-story.ts';
import { excerpt } from '../facts/excerpts.ts';
import type { RunModel } from '../../model/run-model.ts';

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
 * Appends "throws …" to the story line for the handler that threw, and adds the source line to the focus. A node's
 * first boot has no story line, so one is created if the exception happened there.
 */
export function withException(story: ComposedStory, { violation, timeline }: RunModel): ComposedStory {
  const { property, eventIndex, atMicros, seen, nodes } = violation!;
  if (property !== NO_EXCEPTION) return story;
  const node = nodes[0]!;
  const boot = { eventIndex, atMicros, node, text: `${node} starts`, isMarked: true } as const;
  const whole: ComposedStory =
    eventIndex === 0 ? { ...story, lines: [boot], focus: { eventIndex, node, handler: 'a boot' } } : story;
  const last = whole.lines.findLast((line) => line.eventIndex === eventIndex && line.node === node);
  const remark = `throws ${excerpt(firstLineOf(seen), ERROR_WIDTH)}`;
  const lines = whole.lines.map((line) => (line === last ? withRemark(line, remark) : line));
  const place = whole.focus?.eventIndex === eventIndex && placeOfException(timeline.exception);
  return { ...whole, lines, ...(place && { focus: { ...whole.focus, place } }) };
}
