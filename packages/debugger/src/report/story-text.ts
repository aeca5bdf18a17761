/** Formats a failure's story. */
import { formatMicros, type Focus, type Story } from '@barksim/sim-core';
import type { Style } from '../rendering/palette.ts';
import { printable } from '../rendering/printable.ts';
import { wrapped } from '../rendering/wrapped.ts';

/** Formats a suspected bug location, such as `event 22 on shop, in its handler for POST /pay, at src/shop.ts:41`. */
export function nameFocus({ eventIndex, node, handler, place }: Focus): string {
  const inHandler = handler === undefined ? '' : `, in its handler for ${handler}`;
  const atLine = place === undefined ? '' : `, at ${place.file}:${place.line}`;
  return printable(`event ${eventIndex} on ${node}${inHandler}${atLine}`);
}

/** Returns the text of a report's `look at` line, with both locations for a race. `focus` must be set. */
export function describeFocus({ focus, rival }: Story): string {
  return nameFocus(focus!) + (rival === undefined ? '' : `; it races with ${nameFocus(rival)}`);
}

/** Formats the story's events, followed by the nodes' final state. `>` marks the events to look at. */
export function formatStory({ lines, nodes }: Story, style: Style, width: number): string[] {
  const indexWidth = Math.max(0, ...lines.map(({ eventIndex }) => String(eventIndex).length)) + 1;
  const timeWidth = Math.max(0, ...lines.map(({ atMicros }) => formatMicros(atMicros).length));
  const nameWidth = Math.max(0, ...nodes.map(({ name }) => name.length));
  const row = (margin: string, text: string): string => {
    const [first = '', ...rest] = wrapped(text, width, ' '.repeat(margin.length)).split('\n');
    return [style.faint(margin) + first.trimStart(), ...rest].join('\n');
  };
  return [
    style.strong('What happened'),
    ...lines.map(({ eventIndex, atMicros, text, isMarked }) => {
      const mark = isMarked ? '>' : ' ';
      return row(
        `${mark} ${`#${eventIndex}`.padStart(indexWidth)}  ${formatMicros(atMicros).padStart(timeWidth)}  `,
        text,
      );
    }),
    ...(nodes.length === 0 ? [] : ['', style.strong('Nodes at that point')]),
    ...nodes.map(({ name, text }) => row(`  ${name.padEnd(nameWidth)}  `, text)),
  ];
}

/** Returns the story as an array of strings, for JSON output. */
export function storyInLines({ lines, nodes }: Story): string[] {
  return [
    ...lines.map(({ eventIndex, text }) => `#${eventIndex} ${text}`),
    ...nodes.map(({ name, text }) => `${name}: ${text}`),
  ];
}
