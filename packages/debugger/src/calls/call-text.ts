/** Formats the calls that processes make, for the terminal and for editors. */
import fs from 'node:fs';
import { formatMicros, type SourcePlace } from '@barksim/sim-core';
import { maskText, type CallContent } from '@barksim/wire';
import { describeTarget } from '../model/call-sentences.ts';
import type { CallStep } from '../model/find-calls.ts';
import type { RunActivity, RunCall } from '../model/run-activity.ts';
import { printable } from '../rendering/printable.ts';
import { inColumns, visibleLength } from '../rendering/columns.ts';
import { formatBody } from './format-body.ts';
import type { Palette } from '../rendering/palette.ts';
import { formatLatency, shortened } from '../rendering/values.ts';
import type { LineStyle } from '../rendering/trace-lines.ts';

export type CallStyle = Pick<LineStyle, 'palette' | 'width'>;

const MAX_OUTCOME_WIDTH = 28;
const MIN_TITLE_WIDTH = 20;
/** Tables narrower than this omit the time column. */
const MIN_WIDTH_WITH_TIMES = 96;
/** Width of the label column in a call's details, including indentation. */
const LABELS_WIDTH = 12;
const INDENT = '  ';

export const describePlace = ({ file, line }: SourcePlace): string => `${printable(file)}:${line}`;

/** Splits a program's output into lines that are safe to print. */
export function linesOf(text: string): string[] {
  const expanded = text.trimEnd().replaceAll('\t', '  ');
  return text === '' ? [] : expanded.split(/\r?\n/).map(printable);
}

export function describeDuration({ start, end }: RunCall): string {
  const micros = end === undefined ? 0 : end.atMicros - start.atMicros;
  return micros === 0 ? '' : formatLatency(micros);
}

function describeOutcome({ end }: RunCall, palette: Palette, width = Infinity): string {
  const text = shortened(printable(end?.outcome ?? 'no reply'), width);
  return end?.isFailed === false ? text : palette.bad(text);
}

function describeRoute(call: RunCall, palette: Palette): string {
  const { node, file, isPushed } = call;
  if (file !== undefined) return palette.node(node);
  return `${palette.node(node)} ${isPushed === true ? '<-' : '->'} ${palette.node(printable(describeTarget(call)))}`;
}

/** Returns a header row and one row per call. `!` marks a call that was hit by a fault. */
export function tabulateCalls(calls: readonly RunCall[], { palette, width }: CallStyle): string[] {
  const hasTimes = width >= MIN_WIDTH_WITH_TIMES;
  const tabulate = (titleOf: (call: RunCall) => string): string[] => {
    const heading = ['id', 'start', ...(hasTimes ? ['time'] : []), 'nodes', 'call', 'outcome', 'took'];
    const rows = calls.map((call) => [
      call.fault === undefined ? call.id : palette.bad(`${call.id}!`),
      `#${call.start.eventIndex}`,
      ...(hasTimes ? [palette.time(formatMicros(call.start.atMicros))] : []),
      describeRoute(call, palette),
      titleOf(call),
      describeOutcome(call, palette, Math.min(MAX_OUTCOME_WIDTH, width / 5)),
      describeDuration(call),
    ]);
    return inColumns([heading.map(palette.faint), ...rows], '');
  };
  const room = width - Math.max(...tabulate(() => '').map(visibleLength)) + 'call'.length;
  return tabulate(({ title }) => shortened(printable(title), Math.max(MIN_TITLE_WIDTH, room)));
}

/** Describes one phase of a call, such as `c7  shop calls db: begin (src/shop.ts:9)`. */
export function describeStep({ call, phase }: CallStep, { palette, width }: CallStyle): string {
  const { id, node, file, place, isPushed } = call;
  const title = shortened(printable(call.title), Math.max(MIN_TITLE_WIDTH, width / 2));
  const caller = `${id}  ${palette.node(node)}`;
  const outcome = describeOutcome(call, palette, width / 2);
  if (phase === 'arrival') return `${id}  ${palette.node(describeTarget(call))} receives ${title}`;
  if (phase === 'end') return `${caller}: ${title} -> ${outcome}`;
  if (isPushed === true) return `${caller} ${title}`;
  const start = file ? caller : `${caller} calls ${palette.node(printable(describeTarget(call)))}`;
  const where = place === undefined ? '' : palette.faint(` (${describePlace(place)})`);
  return `${start}: ${title}${phase === 'whole' ? ` -> ${outcome}` : ''}${where}`;
}

/** Describes a call in full: its timing, source lines, request and reply. */
export function describeCall(call: RunCall, activity: RunActivity, { palette, width }: CallStyle): string[] {
  const { id, start, arrival, end, transaction, fault, place, callers = [] } = call;
  const at = (moment: RunCall['start']): string =>
    `#${moment.eventIndex}  ${palette.time(formatMicros(moment.atMicros))}`;
  const parent = activity.calls.find((each) => each.id === call.parent);
  const took = describeDuration(call);
  const isRemote = call.isLocal !== true && call.isPushed !== true;
  const showLine = (each: SourcePlace, room: number): string => {
    const name = describePlace(each);
    const text = printable(maskText(readSource(each.file)[each.line - 1]?.trim() ?? ''));
    return `${name}  ${palette.faint(shortened(text, Math.max(MIN_TITLE_WIDTH, room - name.length - 2)))}`;
  };
  const facts = [
    ['start', at(start)],
    isRemote && ['arrival', arrival === undefined ? 'none' : at(arrival)],
    [
      'end',
      end === undefined
        ? palette.bad('none')
        : `${at(end)}  ${describeOutcome(call, palette)}${took && `, after ${took}`}`,
    ],
    transaction !== undefined && ['part of', `transaction ${transaction}`],
    fault !== undefined && ['fault', palette.bad(printable(`${call.node} ${fault}`))],
    parent !== undefined && ['handling', `${parent.id}  ${printable(parent.title)} from ${palette.node(parent.node)}`],
    place !== undefined && ['source', showLine(place, width - LABELS_WIDTH)],
  ];
  const section = (name: string, content: CallContent | undefined): string[] => {
    const body = content === undefined ? '' : formatBody(call, content);
    const cut = content?.wholeBytes === undefined ? '' : `Truncated. The full body is ${content.wholeBytes} bytes.`;
    // Put the body before the headers, so that it is visible on a small screen.
    const lines = [...linesOf(body), ...[cut, content?.head ?? ''].flatMap(linesOf).map(palette.faint)];
    return lines.length === 0 ? [] : [palette.strong(name), ...lines.map((line) => INDENT + line)];
  };
  return [
    `${palette.strong(id)}  ${describeRoute(call, palette)}  ${palette.strong(printable(call.title))}`,
    ...inColumns(facts.filter((fact) => fact !== false)),
    ...section('request', call.request),
    ...section('reply', end?.reply),
    ...section('reply so far', call.partialReply),
    ...(callers.length === 0 ? [] : [palette.strong('callers')]),
    ...callers.map((each) => INDENT + showLine(each, width - INDENT.length)),
  ];
}

/** Reads a source file's lines. Returns none if it can't be read, for example if it's only on a simulated disk. */
export function readSource(file: string): string[] {
  try {
    return fs.readFileSync(file, 'utf8').split(/\r?\n/);
  } catch {
    return [];
  }
}
