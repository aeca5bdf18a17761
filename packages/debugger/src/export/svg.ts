/**
 * Draws a run as an SVG image. Time runs downward, with one lane per node and one row per event. The colors follow the
 * reader's light or dark theme.
 */
import { formatMicros } from '@barksim/sim-core';
import { nodesIn, withoutLosses, type RunEvent } from '../model/run-event.ts';
import { escapeMarkup } from '../rendering/markup.ts';
import { shortened } from '../rendering/values.ts';
import { nameRun } from '../report/run-name.ts';
import { wrapped } from '../rendering/wrapped.ts';
import type { ExportedRun } from './exported-run.ts';

const WIDTH = 980;
const MARGIN = 20;
const TIME_WIDTH = 130;
const MAX_LANE_WIDTH = 125;
/** Maximum combined width of all lanes. */
const LANES_WIDTH = 430;
const LINE_HEIGHT = 18;
const ROW_GAP = 14;
/** Vertical space for each lost message below its event. */
const LOSS_HEIGHT = 16;
/** Average character width. It assumes a wide font, so that wrapped text stays inside the image. */
const CHARACTER_WIDTH = 6.6;
const BOLD_CHARACTER_WIDTH = 7.6;
const SMALL_CHARACTER_WIDTH = 5.5;

/** The tip is 8 units from the base, so `refX` leaves room for the event's dot. */
const ARROWHEAD = { id: 'head', markerWidth: 8, markerHeight: 7, refX: 13, refY: 3.5, orient: 'auto' };

const STYLE = `
  svg { --paper: #fcfbf8; --ink: #1c2429; --soft: #5d6870; --lane: #b9b5a8; --bad: #b3122d; --fault: #8a5a10 }
  @media (prefers-color-scheme: dark) {
    svg { --paper: #14181b; --ink: #e8eaec; --soft: #9aa6ae; --lane: #4a565e; --bad: #ff7a8a; --fault: #e0ab55 }
  }
  text { font: 13px system-ui, sans-serif; fill: var(--ink) }
  .small { font-size: 11px; fill: var(--soft) }
  .minor { fill: var(--soft) }
  .label { paint-order: stroke; stroke: var(--paper); stroke-width: 4px }
  .name { font-weight: 600; text-anchor: middle }
  .middle { text-anchor: middle }
  .end { text-anchor: end }
  .lane { stroke: var(--lane); stroke-width: 2 }
  .message { stroke: var(--soft); fill: none }
  .lost { stroke: var(--bad); stroke-dasharray: 4 3 } .cross { stroke: var(--bad) }
  .paper { fill: var(--paper) }
  .event { fill: var(--ink) }
  .head { fill: var(--soft) } .arrow { marker-end: url(#head) }
  .band { fill: var(--bad); opacity: 0.1 }
  text.bad { fill: var(--bad) } .strong { font-weight: 600 }
  text.fault, path.fault { fill: var(--fault) }
`;

interface Row {
  readonly event: RunEvent;
  /** The vertical center of the first line of text. */
  readonly y: number;
  readonly lines: readonly string[];
}

export function toSvg({ failure, events }: ExportedRun): string {
  const { violation } = failure;
  const nodes = nodesIn(events, failure.violation.nodes, failure.nodeNames);
  const laneWidth = Math.min(MAX_LANE_WIDTH, LANES_WIDTH / nodes.length);
  const laneOf = (name: string): number => MARGIN + TIME_WIDTH + (nodes.indexOf(name) + 0.5) * laneWidth;
  const textLeft = MARGIN + TIME_WIDTH + nodes.length * laneWidth + 10;
  const wrap = (text: string, left: number, characterWidth = CHARACTER_WIDTH): string[] =>
    wrapped(text, Math.floor((WIDTH - MARGIN - left) / characterWidth)).split('\n');

  const title = [
    ...wrap(`expected: ${violation.expected}`, MARGIN, BOLD_CHARACTER_WIDTH).map((line) => ({ line, kind: 'strong' })),
    ...wrap(`seen: ${violation.seen}`, MARGIN, BOLD_CHARACTER_WIDTH).map((line) => ({ line, kind: 'strong bad' })),
  ];
  const top = MARGIN + title.length * LINE_HEIGHT + 2 * LINE_HEIGHT;
  let bottom = top + LINE_HEIGHT;
  const rows = events.map((event): Row => {
    const lines = event.sentences.flatMap((sentence) => wrap(withoutLosses(sentence), textLeft));
    const y = bottom + ROW_GAP;
    bottom = y + Math.max(Math.max(1, lines.length) * LINE_HEIGHT, event.losses.length * LOSS_HEIGHT + 8);
    return { event, y, lines };
  });
  const last = rows.at(-1);
  const height = bottom + 2 * MARGIN + LINE_HEIGHT;
  const rowOf = new Map(rows.map((row) => [row.event.index, row]));

  const parts = [
    tag('style', {}, STYLE),
    tag('marker', ARROWHEAD, tag('path', { class: 'head', d: 'M0 0l8 3.5l-8 3.5z' })),
    tag('rect', { class: 'paper', width: WIDTH, height, rx: 6 }),
    ...title.map(({ line, kind }, at) => textAt(MARGIN, MARGIN + (at + 0.5) * LINE_HEIGHT, kind, line)),
  ];
  if (last?.event.index === violation.eventIndex) {
    const y = last.y - LINE_HEIGHT / 2 - 4;
    parts.push(tag('rect', { class: 'band', x: 0, y, width: WIDTH, height: bottom - last.y + 8 }));
  }
  for (const name of nodes) {
    parts.push(textAt(laneOf(name), top, 'name', shortened(name, laneWidth / CHARACTER_WIDTH)));
    parts.push(tag('path', { class: 'lane', d: `M${laneOf(name)} ${top + 12}V${bottom}` }));
  }
  for (const { event, y, lines } of rows) {
    const { node, arrival, losses, targets, atMicros } = event;
    parts.push(textAt(MARGIN, y, 'small', `#${event.index}`));
    parts.push(textAt(MARGIN + TIME_WIDTH - 12, y, 'small end', formatMicros(atMicros)));
    if (arrival !== undefined && !event.isRoutineArrival && arrival.from !== arrival.to) {
      const from = laneOf(arrival.from);
      const to = laneOf(arrival.to);
      // If the sending event isn't shown, start the arrow just above this row.
      const start = rowOf.get(event.cause ?? -1)?.y ?? y - LINE_HEIGHT;
      parts.push(
        tag('path', { class: 'message arrow', d: `M${round(from)} ${round(start)}L${round(to)} ${round(y)}` }),
      );
      parts.push(labelBetween(from, start, to, y, arrival.name));
    }
    for (const [place, { from, to, name }] of losses.entries()) {
      const side = Math.sign(laneOf(to) - laneOf(from));
      const end = laneOf(from) + side * 0.4 * laneWidth;
      const endY = y + 12 + place * LOSS_HEIGHT;
      parts.push(
        tag('path', { class: 'message lost', d: `M${laneOf(from)} ${y}L${end} ${endY}` }),
        tag('path', { class: 'message cross', d: `M${end - 4} ${endY - 4}l8 8m0 -8l-8 8` }),
        textAt(end + 8 * side, endY, side < 0 ? 'small label end' : 'small label', name),
      );
    }
    for (const name of targets?.filter((target) => nodes.includes(target)) ?? [])
      parts.push(tag('path', { class: 'fault', d: `M${laneOf(name)} ${y - 6}l6 6l-6 6l-6 -6z` }));
    if (node !== undefined) parts.push(tag('circle', { class: 'event', cx: laneOf(node), cy: y, r: 4 }));
    let textClass = '';
    if (targets !== undefined) textClass = 'fault';
    else if (event.isMinor) textClass = 'minor';
    parts.push(...lines.map((line, at) => textAt(textLeft, y + at * LINE_HEIGHT, textClass, line)));
  }
  const origin = `${nameRun(failure)}: event ${violation.eventIndex} violates ${violation.property}`;
  parts.push(textAt(MARGIN, height - MARGIN, 'small', origin));
  return `${tag(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', width: WIDTH, height, viewBox: `0 0 ${WIDTH} ${height}`, role: 'img' },
    `\n${tag('title', {}, escapeMarkup(`${violation.property}: ${violation.seen}`))}\n${parts.join('\n')}\n`,
  )}\n`;
}

/** Labels a message near its arrowhead, because the middle of a long arrow crosses other rows. */
function labelBetween(x1: number, y1: number, x2: number, y2: number, name: string): string {
  const share = Math.max(0.5, 1 - LINE_HEIGHT / (y2 - y1));
  const text = shortened(name, Math.abs(x2 - x1) / SMALL_CHARACTER_WIDTH);
  return textAt(x1 + share * (x2 - x1), y1 + share * (y2 - y1) - 7, 'small label middle', text);
}

function textAt(x: number, y: number, kind: string, text: string): string {
  return tag('text', { ...(kind !== '' && { class: kind }), x, y, dy: '0.35em' }, escapeMarkup(text));
}

function tag(name: string, attributes: Readonly<Record<string, string | number>>, content?: string): string {
  const written = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${typeof value === 'number' ? round(value) : value}"`,
  );
  return `<${name}${written.join('')}${content === undefined ? '/>' : `>${content}</${name}>`}`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
