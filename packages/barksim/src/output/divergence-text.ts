/** Describes the first event at which two runs of a seed differ. */
import { inspect } from 'node:util';
import { formatTraceLines, shortened, wrapped } from '@barksim/debugger';
import type { Divergence, DivergingEvent, EventDifference, EventInRun } from '@barksim/fuzzer';
import { formatMicros, type Cause } from '@barksim/sim-core';
import type { Terminal } from './terminal.ts';

const USUAL_CAUSES =
  'The run depends on something other than the seed. The usual causes are a module-level variable ' +
  'that keeps its value between runs, a real clock, or real randomness.';

function suspectsText(suspects: readonly string[] = []): string {
  return suspects.length === 0 ? '' : ['Look at:', ...suspects.map((suspect) => `  ${suspect}`)].join('\n');
}

type TextOptions = Parameters<typeof formatTraceLines>[1];

/** Formats a divergence. Pass `cause` if it was diagnosed. Otherwise the usual causes are listed. */
export function describeDivergence(
  { errorStyle: style, width }: Pick<Terminal, 'errorStyle' | 'width'>,
  divergence: Divergence,
  cause = USUAL_CAUSES,
): string {
  const sections = [
    `${style.bad('Nondeterminism:')} ${divergence.summary}.`,
    suspectsText(divergence.suspects),
    ...(hasDetails(divergence) ? eventSections(divergence, { style, width, nodeNames: divergence.nodeNames }) : []),
    wrapped(cause, width),
  ];
  return sections.filter((section) => section !== '').join('\n\n');
}

function hasDetails(divergence: Divergence): divergence is Divergence & DivergingEvent {
  return divergence.eventIndex !== undefined;
}

function eventSections(divergence: Divergence & DivergingEvent, options: TextOptions): string[] {
  const { style, width } = options;
  const { eventIndex, between, common, first, second, node, stateBefore, differences } = divergence;
  const section = (title: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : [style.strong(title), ...lines].join('\n');
  const state = node === undefined ? 'The states' : `The state of ${node.name} (${node.program})`;
  return [
    section('Last events before the runs diverge', formatTraceLines(common, options)),
    [
      section(capital(between[0]), eventText(first, eventIndex, options)),
      section(capital(between[1]), eventText(second, eventIndex, options)),
      ...endingText(first.ending, second.ending),
    ].join('\n'),
    section(
      `${state} before the event`,
      stateBefore === undefined ? [] : [shortened(`  ${inOneLine(stateBefore)}`, 4 * width)],
    ),
    section(
      'Differences',
      differences.flatMap((difference) => differenceText(difference, width)),
    ),
  ];
}

function eventText({ header, effects, cause }: EventInRun, index: number, options: TextOptions): string[] {
  if (header === undefined && index > 0) return ['  (the run has ended)'];
  const lines = header === undefined ? ['  start: all nodes boot'] : formatTraceLines([header], options);
  lines.push(...formatTraceLines(effects, options));
  if (cause !== undefined) lines.push(causeText(cause, options));
  return lines;
}

function causeText({ index, atMicros, how, header }: Cause, options: TextOptions): string {
  const what = header === undefined ? 'start' : `event ${index} at ${formatMicros(atMicros)}`;
  const [shown] = header === undefined ? [] : formatTraceLines([header], options);
  return `    ${options.style.faint(`${what} ${how}${shown === undefined ? '' : `:${shown}`}`)}`;
}

function endingText(first: string, second: string): string[] {
  return first === second ? [] : [`  the first run ended with ${first}`, `  the second run ended with ${second}`];
}

function differenceText({ part, path, first, second }: EventDifference, width: number): string[] {
  if (part === 'random streams') return ['  random streams: the handler drew a different number of random numbers'];
  const where = `  ${part}${path === '' ? '' : `: ${path}`}`;
  const [left, right] = withoutCommonStart(first, second);
  return [
    where,
    shortened(`    first   ${inOneLine(left)}`, width),
    shortened(`    second  ${inOneLine(right)}`, width),
  ];
}

/** Number of matching characters to show before the first difference. */
const SHOWN_START = 20;

/** Trims a long common prefix from two strings, so that the difference fits on one line. */
function withoutCommonStart(first: unknown, second: unknown): [first: unknown, second: unknown] {
  if (typeof first !== 'string' || typeof second !== 'string') return [first, second];
  let at = 0;
  while (at < first.length && first[at] === second[at]) at += 1;
  const from = at - SHOWN_START;
  return from <= SHOWN_START ? [first, second] : [`...${first.slice(from)}`, `...${second.slice(from)}`];
}

function inOneLine(value: unknown): string {
  return value === undefined
    ? '(nothing)'
    : inspect(value, { depth: 6, breakLength: Infinity, compact: true, maxArrayLength: 20, maxStringLength: 100 });
}

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
