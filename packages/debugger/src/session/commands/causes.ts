/** Commands that explain an event by earlier events. */
import { explainEvent, findLastWrite, type Cause, type StateWrite, type Typed } from '@barksim/sim-core/internal';
import { formatPath } from '../../rendering/paths.ts';
import { describeEvent } from '../../rendering/trace-lines.ts';
import { inOneLine } from '../../rendering/values.ts';
import type { Command, CommandContext } from '../command.ts';
import { completePath, findValue, parseNode } from './inspection.ts';
import { parseDestination } from './navigation.ts';

const WRITES_SHOWN = 12;
const ORIGINS_SHOWN = 8;
const PATHS_SHOWN = 8;
const VALUE_WIDTH = 60;

const why: Command = {
  names: ['why', 'y'],
  usage: 'why [event]',
  maxWords: 1,
  group: 'inspection',
  summary: 'show what caused an event, and what wrote the state that its handler read',
  details: [
    'Default: the current event. Leaves out state that has not changed for 100,000 events.',
    'In runs with Node.js processes, shows the requests and timers that led to the event.',
  ],
  examples: ['why', 'why 4711'],
  run(context, words) {
    const { cursor, style } = context;
    const event = words[0] === undefined ? cursor.position : parseDestination(context, words[0]);
    const { cause, reads } = explainEvent(cursor.timeline, event);
    // State that has not changed for long explains nothing.
    const writes = reads.filter(({ index }) => index > 0);
    const { strong } = style.palette;
    const shown = [describeAt(context, event)];
    if (!cursor.timeline.hasCheckpoints) return [...shown, ...describeOrigins(context, cause)];
    if (cause !== undefined) shown.push(strong(`the event that ${cause.how}`), `  ${describeAt(context, cause.index)}`);
    if (writes.length > 0) shown.push(strong('the events that last changed what its handler read'));
    for (const write of writes.slice(0, WRITES_SHOWN)) shown.push(...describeWrite(context, write));
    if (writes.length > WRITES_SHOWN) shown.push(`  and ${writes.length - WRITES_SHOWN} earlier events`);
    return shown;
  },
};

/** Describes the requests, timers and other events that led to an event, latest first. Skips acknowledgements etc. */
function describeOrigins(context: CommandContext, cause: Cause | undefined): string[] {
  const { cursor, style } = context;
  const origins: string[] = [];
  let index = cause?.index;
  while (index !== undefined && origins.length < ORIGINS_SHOWN) {
    const event = cursor.timeline.eventAt(index);
    const { node = '', data } = event.header;
    const isRoutine = data !== undefined && cursor.inspectors.get(node)?.isRoutine?.(data as Typed) === true;
    if (!isRoutine) origins.push(`  ${describeAt(context, index)}`);
    index = event.cause?.index;
  }
  return origins.length === 0 ? [] : [style.palette.strong('the events that led to it'), ...origins];
}

function describeWrite(context: CommandContext, { index, paths }: StateWrite): string[] {
  const more = paths.length > PATHS_SHOWN ? ` and ${paths.length - PATHS_SHOWN} more` : '';
  const changed = `${paths.slice(0, PATHS_SHOWN).map(formatPath).join(', ')}${more}`;
  return [`  ${describeAt(context, index)}`, `       ${context.style.palette.faint(changed)}`];
}

function describeAt({ cursor, style }: CommandContext, event: number): string {
  const header = cursor.headerAt(event);
  if (header !== undefined) return describeEvent(header, style);
  return `${style.palette.strong('#0')}  start: all nodes have booted`;
}

const blame: Command = {
  names: ['blame'],
  usage: 'blame [node] [path]',
  maxWords: 2,
  group: 'inspection',
  summary: 'show the event that last changed a value in the state of a node',
  details: ['Searches from the current event back. Paths are the same as for state.'],
  examples: ['blame n2 log[3].term'],
  run(context, words) {
    const node = parseNode(context, words[0]);
    const { steps, value } = findValue(node, words[1]);
    const { cursor, style } = context;
    const event = findLastWrite(cursor.timeline, node.id, steps, cursor.position);
    return [
      `${style.palette.node(node.name)} ${formatPath(steps)} is ${inOneLine(value, VALUE_WIDTH)} since:`,
      `  ${describeAt(context, event)}`,
    ];
  },
  complete: completePath,
};

export const CAUSES: readonly Command[] = [why, blame];
