/** Commands that show an event's full message and a node's output. */
import { formatMicros, type TraceLine, type Typed } from '@barksim/sim-core';
import type { OutputLine } from '../../model/run-activity.ts';
import { describePlace, linesOf } from '../../calls/call-text.ts';
import type { Palette } from '../../rendering/palette.ts';
import { inFull } from '../../rendering/values.ts';
import { parseCount, type Command } from '../command.ts';
import { parseNode } from './inspection.ts';
import type { DebugCursor, DebugNode } from '../../cursor/debug-cursor.ts';

const message: Command = {
  usage: 'message',
  shortForms: ['m'],
  summary: "show the current event's message or timer in full",
  details: ["For a Node.js process, shows the packet's text. Use `call` to see whole requests and replies."],
  run({ cursor, style }) {
    const { data, type, node = '' } = cursor.event.header;
    if (data === undefined) return ['This event has no message or timer.'];
    const text = cursor.model.nodes.inspectorOf(node).textOf?.(data as Typed);
    if (text !== undefined) return linesOf(text);
    const [first, ...rest] = inFull(data, style.width, style.palette.hasColor);
    return [`${style.palette.type(type ?? '')}: ${first}`, ...rest];
  },
};

function describeOutput({ eventIndex, atMicros, text, place }: OutputLine, palette: Palette): string[] {
  const [first = '', ...rest] = linesOf(text);
  const where = place === undefined ? '' : palette.faint(` (${describePlace(place)})`);
  return [
    `  #${eventIndex}  ${palette.time(formatMicros(atMicros))}  ${first}${where}`,
    ...rest.map((line) => `      ${line}`),
  ];
}

/** Returns a node's notes up to the current event. */
function listNotes({ timeline, position }: DebugCursor, { name, nodeKind }: DebugNode): OutputLine[] {
  const isShown = ({ kind, node, type }: TraceLine): boolean =>
    kind === 'note' && node === name && (type !== 'detail' || nodeKind.canCheckpoint);
  const notes = timeline.eventAt(0).lines.filter(isShown);
  for (const { lines } of timeline.headers(1, position)) notes.push(...lines.filter(isShown));
  return notes.map(({ i, atMicros, data }) => ({ eventIndex: i, atMicros, node: name, text: String(data) }));
}

const output: Command = {
  usage: 'output [node] [n]',
  shortForms: ['o'],
  summary: "show a node's last n log messages (default 20)",
  details: ["Defaults to the current event's node."],
  examples: ['output n2', 'o n2 100'],
  run(context, words) {
    const { cursor, style } = context;
    const node = parseNode(context, words[0]);
    const count = parseCount(words[1], 20, 1, 'number of messages');
    const printed = cursor.model.activity.output.filter(
      (line) => line.node === node.name && line.eventIndex <= cursor.position,
    );
    // Prefer console output. Servers such as PostgreSQL only produce notes.
    const shown = printed.length > 0 ? printed : listNotes(cursor, node);
    if (shown.length === 0) return [`${style.palette.node(node.name)} has written nothing yet.`];
    return shown.slice(-count).flatMap((line) => describeOutput(line, style.palette));
  },
  complete: ({ cursor }) => cursor.vocabulary.nodes,
};

export const TEXT: readonly Command[] = [message, output];
