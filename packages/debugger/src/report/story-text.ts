/** Formats a failure's story. */
import { formatMicros, type Focus, type Story, type StoryLine } from '@barksim/sim-core';
import { shortenSentences } from '../model/short-sentences.ts';
import type { Style } from '../rendering/palette.ts';
import { printable } from '../rendering/printable.ts';
import { wrapped } from '../rendering/wrapped.ts';

const MAX_EVENT_LINES = 2;

/** Formats the `look at` location, such as `event 22 on shop, in its handler for POST /pay, at src/shop.ts:41`. */
export function nameFocus({ eventIndex, node, handler, place }: Focus): string {
  const inHandler = handler === undefined ? '' : `, in its handler for ${handler}`;
  const atLine = place === undefined ? '' : `, at ${place.file}:${place.line}`;
  return printable(`event ${eventIndex} on ${node}${inHandler}${atLine}`);
}

/**
 * Formats the story's events, followed by the nodes' final state. `>` marks the event to look at. A handler call takes
 * two lines at most, unless `showsDetails` is true. If it's false, a last line says how to see what was left out.
 */
export function formatStory({ lines, nodes }: Story, style: Style, width: number, showsDetails?: boolean): string[] {
  const indexWidth = Math.max(0, ...lines.map(({ eventIndex }) => String(eventIndex).length)) + 1;
  const timeWidth = Math.max(0, ...lines.map(({ atMicros }) => formatMicros(atMicros).length));
  const nameWidth = Math.max(0, ...nodes.map(({ name }) => name.length));
  const row = (margin: string, text: string): string => {
    const [first = '', ...rest] = wrapped(text, width, ' '.repeat(margin.length)).split('\n');
    return [style.faint(margin) + first.trimStart(), ...rest].join('\n');
  };
  const marginOf = ({ eventIndex, atMicros, isMarked }: StoryLine): string =>
    `${isMarked ? '>' : ' '} ${`#${eventIndex}`.padStart(indexWidth)}  ${formatMicros(atMicros).padStart(timeWidth)}  `;
  let isShortened = false;
  const rows = groupByHandler(lines).flatMap((group) => {
    const margin = marginOf(group.find(({ isMarked }) => isMarked) ?? group[0]!);
    const fits = (text: string): boolean => row(margin, text).split('\n').length <= MAX_EVENT_LINES;
    const whole = group.map((line) => row(marginOf(line), line.text));
    const isKept = showsDetails || group.some(({ isWhole }) => isWhole);
    if (isKept || whole.join('\n').split('\n').length <= MAX_EVENT_LINES) return whole;
    isShortened = true;
    const sentences = group.map((line) => line.parts ?? line);
    return row(margin, shortenSentences(sentences, fits));
  });
  return [
    style.strong('What happened'),
    ...rows,
    ...(isShortened && showsDetails === false
      ? [style.faint('  Add --details to see more of the longer events.')]
      : []),
    ...(nodes.length === 0 ? [] : ['', style.strong('Nodes at that point')]),
    ...nodes.map(({ name, text }) => row(`  ${name.padEnd(nameWidth)}  `, text)),
  ];
}

/** Groups adjacent lines that describe the same node in the same event. */
function groupByHandler(lines: readonly StoryLine[]): StoryLine[][] {
  const groups: StoryLine[][] = [];
  for (const line of lines) {
    const { eventIndex, parts } = groups.at(-1)?.[0] ?? {};
    const isSame = eventIndex === line.eventIndex && parts?.node !== undefined && parts.node === line.parts?.node;
    if (isSame) groups.at(-1)!.push(line);
    else groups.push([line]);
  }
  return groups;
}

/** Returns the story as an array of strings, for JSON output. */
export function storyInLines({ lines, nodes }: Story): string[] {
  return [
    ...lines.map(({ eventIndex, text }) => `#${eventIndex} ${text}`),
    ...nodes.map(({ name, text }) => `${name}: ${text}`),
  ];
}
