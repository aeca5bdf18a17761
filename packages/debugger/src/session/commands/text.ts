/** Commands that show an event's full message and a node's output. */
import { formatMicros, type TraceLine, type Typed } from '@barksim/sim-core';
import type { OutputLine } from '../../model/run-activity.ts';
import { describePlace, linesOf } from '../../calls/call-text.ts';
import type { Palette } from '../../rendering/palette.ts';
import { inFull } from '../../rendering/values.ts';
import { parseCount, type Command } from '../command.ts';
import { parseNode } from './inspection.ts';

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
    const { palette } = style;
    const printed = cursor.model.activity.output.filter(
      (line) => line.node === node.name && line.eventIndex <= cursor.position,
    );
    // Prefer console output. Servers such as PostgreSQL only produce notes.
    if (printed.length > 0) return printed.slice(-count).flatMap((line) => describeOutput(line, palette));
    let notes: TraceLine[] = [];
    // Search backward, one checkpoint interval at a time.
    for (let end = cursor.position; notes.length < count;) {
      const start = cursor.timeline.checkpointBefore(end);
      const events = end === 0 ? [cursor.timeline.eventAt(0)] : [...cursor.timeline.headers(start + 1, end)];
      const found = events.flatMap(({ lines }) =>
        lines.filter(
          (line) =>
            line.kind === 'note' && line.node === node.name && (line.type !== 'detail' || node.nodeKind.canCheckpoint),
        ),
      );
      notes = [...found, ...notes];
      if (end === 0) break;
      end = start;
    }
    if (notes.length === 0) return [`${style.palette.node(node.name)} has written nothing yet.`];
    return notes
      .slice(-count)
      .map(({ i, atMicros, data }) => `  #${i}  ${style.palette.time(formatMicros(atMicros))}  ${String(data)}`);
  },
  complete: ({ cursor }) => cursor.vocabulary.nodes,
};

export const TEXT: readonly Command[] = [message, output];
