/** Commands that trace an event back to its causes. */
import { DivergenceError } from '@barksim/sim-core';
import { findLastWrite, type StatePath } from '@barksim/sim-core/internal';
import type { DebugCursor } from '../../cursor/debug-cursor.ts';
import { formatPath, listPaths } from '../../rendering/paths.ts';
import { describeEvent } from '../../rendering/trace-lines.ts';
import { inOneLine } from '../../rendering/values.ts';
import { withPrintableTexts } from '../../rendering/printable.ts';
import { formatStory } from '../../report/story-text.ts';
import { storyOf } from '../../story/build-story.ts';
import { MAX_EVENTS } from '../../story/facts/facts.ts';
import type { Command, CommandContext } from '../command.ts';
import { completePath, findValue, parseNode } from './inspection.ts';
import { parseDestination } from './navigation.ts';

const WRITES_SHOWN = 12;
const PATHS_SHOWN = 8;
const VALUE_WIDTH = 60;

const why: Command = {
  usage: 'why [event]',
  shortForms: ['y'],
  summary: 'show what caused an event, and what wrote the state that its handler read',
  details: [
    'Defaults to the current event. Omits state that has not changed for 100,000 events.',
    'In runs with Node.js processes, shows the requests and timers that led to the event.',
    'If the event is a check that failed at its deadline, also shows "What happened" from the failure report.',
  ],
  examples: ['why', 'why 4711'],
  run(context, words) {
    const { cursor, style, target } = context;
    const event = words[0] === undefined ? cursor.position : parseDestination(context, words[0]);
    const { cause, writes, origins } = cursor.model.findReasons(event);
    const { strong, faint } = style.palette;
    const earlier = (index: number): string => `  ${describeAt(context, index)}`;
    const shown = [describeAt(context, event)];
    if (origins.length > 0) shown.push(strong('the events that led to it'), ...origins.map(earlier));
    if (cause !== undefined) shown.push(strong(`the event that ${cause.how}`), earlier(cause.index));
    if (writes.length > 0) shown.push(strong('the events that last wrote the state it read'));
    for (const { index, paths } of writes.slice(0, WRITES_SHOWN))
      shown.push(earlier(index), `       ${faint(listPaths(paths, PATHS_SHOWN))}`);
    if (writes.length > WRITES_SHOWN) shown.push(`  and ${writes.length - WRITES_SHOWN} earlier events`);
    // No handler runs at a deadline, so its cause could be anywhere in the run.
    if (event === cursor.model.violation?.eventIndex && cursor.timeline.eventAt(event).header.kind === 'deadline')
      shown.push(...formatStory(withPrintableTexts(storyOf(cursor.model, target)), style.palette, style.width));
    return shown.flatMap((text) => text.split('\n'));
  },
};

function describeAt({ cursor, style }: CommandContext, event: number): string {
  return describeEvent(cursor.timeline.eventAt(event).header, style);
}

/** Formats a value from a node's state. Adds the node's name if the value appears to be a node id. */
function describeBlamed({ model, end }: DebugCursor, path: StatePath, value: unknown): string {
  const text = inOneLine(value, VALUE_WIDTH);
  if (typeof value !== 'number' || model.nodes.names[value] === undefined) return text;
  try {
    const name = model.narrate(end - MAX_EVENTS, end).fields.ids.nameOfValue(path, value);
    return name === undefined ? text : `${text} (${name})`;
  } catch (error) {
    // A replay that records states can diverge after the current event. The name isn't worth ending the session.
    if (error instanceof DivergenceError) return text;
    throw error;
  }
}

const blame: Command = {
  usage: 'blame [node] [path]',
  summary: "show the event that last changed a value in a node's state",
  details: ['Searches backward from the current event. Paths use the same syntax as in `state`.'],
  examples: ['blame n2 log[3].term'],
  run(context, words) {
    const node = parseNode(context, words[0]);
    const { steps, value } = findValue(context, node, words[1]);
    const { cursor, style } = context;
    const event = findLastWrite(cursor.timeline, node.id, steps, cursor.position);
    return [
      `${style.palette.node(node.name)} ${formatPath(steps)} has been ${describeBlamed(cursor, steps, value)} since:`,
      `  ${describeAt(context, event)}`,
    ];
  },
  complete: completePath,
};

export const CAUSES: readonly Command[] = [why, blame];
