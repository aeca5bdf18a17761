/** Formats the story of a failure. */
import { formatMicros, type Focus, type Story } from '@barksim/sim-core';
import type { Style } from '../rendering/palette.ts';
import { printable } from '../rendering/printable.ts';
import { wrapped } from '../rendering/wrapped.ts';

/** Such as `event 22 on shop, in its handler for POST /pay, at src/shop.ts:41`. */
export function nameFocus({ eventIndex, node, handler, place }: Focus): string {
  const inHandler = handler === undefined ? '' : `, in its handler for ${handler}`;
  const atLine = place === undefined ? '' : `, at ${place.file}:${place.line}`;
  return printable(`event ${eventIndex} on ${node}${inHandler}${atLine}`);
}

/** Names the place to look at, and the other read of a race. The story must have a focus. */
export function describeFocus({ focus, rival }: Story): string {
  return nameFocus(focus!) + (rival === undefined ? '' : `; it races with ${nameFocus(rival)}`);
}

/** Returns the events, with index and time, and the nodes below them. An arrow marks the events to look at. */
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
    ...(nodes.length === 0 ? [] : ['', style.strong('The nodes then')]),
    ...nodes.map(({ name, text }) => row(`  ${name.padEnd(nameWidth)}  `, text)),
  ];
}

/** Returns the story as a list of texts, for JSON. */
export function storyInLines({ lines, nodes }: Story): string[] {
  return [
    ...lines.map(({ eventIndex, text }) => `#${eventIndex} ${text}`),
    ...nodes.map(({ name, text }) => `${name}: ${text}`),
  ];
}
