/** Formats trace lines for reports and the debugger: each event on one line, with its effects indented below. */
import {
  EVENT_KINDS,
  formatMicros,
  type Fault,
  type LostWritesFact,
  type ProgramEndFact,
  type TraceLine,
} from '@barksim/sim-core';
import { printable } from './printable.ts';
import { visibleLength } from './columns.ts';
import { describeFault, joinFaultText } from './fault-text.ts';
import { describeLostWrites } from './lost-writes.ts';
import { PLAIN, type Palette, type Style } from './palette.ts';
import { inOneLine, payloadInOneLine, textInOneLine } from './values.ts';
import { wrapped } from './wrapped.ts';

export interface LineStyle {
  readonly palette: Palette;
  /** Maximum number of characters in a line. */
  readonly width: number;
  /** Node names, indexed by the node ids that faults use. */
  readonly nodeNames: readonly string[];
  /** Returns a node-specific description of a message or timer, or undefined to show its raw fields. */
  readonly describe?: ((payload: unknown, node: string) => string | undefined) | undefined;
}

const GAP = '  ';
const DETAIL_INDENT = '       ';
/** Minimum width for a payload, even if that makes the line too long. */
const MIN_PAYLOAD_WIDTH = 24;
/** Roughly how many lines a node's log message can fill. These are wrapped because they often end with advice. */
const NOTE_LINES = 3;

/** Formats an event, such as `#4711  12.000345s  n2 <- n3  AppendEntries  { term: 3 }`. */
export function describeEvent(line: TraceLine, style: LineStyle): string {
  const { strong, time } = style.palette;
  if (line.i === 0) return `${strong('#0')}${GAP}start: the nodes boot`;
  return describeAfter(`${strong(`#${line.i}`)}${GAP}${time(formatMicros(line.atMicros))}${GAP}`, line, style);
}

/** Describes an effect of an event, such as a sent message. */
export function describeEffect(line: TraceLine, style: LineStyle): string {
  return describeAfter(DETAIL_INDENT, line, style);
}

/** Describes a line without its index and time. The result has no control characters. */
export function describeTraceLine(line: TraceLine, nodes: Pick<LineStyle, 'nodeNames' | 'describe'>): string {
  return printable(describeAfter('', line, { ...nodes, palette: PLAIN, width: Infinity }));
}

/** Formats trace lines with aligned indexes and times. Long notes are wrapped, and other long lines are truncated. */
export function formatTraceLines(
  lines: readonly TraceLine[],
  { style, width, nodeNames, describe }: Omit<LineStyle, 'palette'> & { readonly style: Style },
): string[] {
  const indexWidth = Math.max(0, ...lines.map((line) => String(line.i).length));
  const timeWidth = Math.max(0, ...lines.map((line) => formatMicros(line.atMicros).length));
  return lines.map((line) => {
    const isEvent = EVENT_KINDS.has(line.kind);
    const index = `#${line.i}`.padStart(indexWidth + 1);
    const position = `${GAP}${index}${GAP}${formatMicros(line.atMicros).padStart(timeWidth)}${GAP}`;
    const margin = isEvent ? position : ' '.repeat(position.length) + GAP;
    const whole = describeTraceLine(line, { nodeNames, describe });
    const isWrapped = line.kind === 'note' && margin.length + whole.length > width;
    const room = (width - margin.length) * (isWrapped ? NOTE_LINES : 1);
    const text = whole.length <= room ? whole : `${whole.slice(0, Math.max(0, room - 3))}...`;
    if (isWrapped) return style.faint(wrapped(text, width, margin, margin + GAP));
    if (line.kind === 'violation') return margin + style.bad(text);
    return isEvent ? style.faint(margin) + text : style.faint(margin + text);
  });
}

/** Formats a node's message or timer. */
export function showPayload(payload: unknown, node: string, { describe }: LineStyle, width: number): string {
  const text = describe?.(payload, node);
  return text === undefined ? payloadInOneLine(payload, width) : textInOneLine(text, width);
}

function describeAfter(margin: string, line: TraceLine, style: LineStyle): string {
  const [words, rest] = wordLine(line, style);
  const start = margin + words.filter((word) => visibleLength(word) > 0).join(GAP);
  const end = rest?.(Math.max(MIN_PAYLOAD_WIDTH, style.width - visibleLength(start) - GAP.length)) ?? '';
  return end === '' ? start : start + GAP + end;
}

/** The pieces of a formatted line. `rest` returns the final piece, truncated to the remaining width. */
type Wording = readonly [words: readonly string[], rest?: (width: number) => string];

function wordLine(line: TraceLine, style: LineStyle): Wording {
  const { palette, nodeNames } = style;
  const { kind, data } = line;
  const node = palette.node(line.node ?? '');
  const from = palette.node(line.from ?? '');
  const link = `${from} -> ${palette.node(line.to ?? '')}`;
  const type = palette.type(line.type ?? '');
  const fields = (width: number): string => payloadInOneLine(data, width);
  const payload = (width: number): string => showPayload(data, line.node ?? line.from ?? '', style, width);
  switch (kind) {
    case 'message':
      return [[`${node} <- ${from}`, type], payload];
    case 'timer':
      return [[node, `timer ${type}`], payload];
    case 'sync':
      return [[node, 'sync ends']];
    case 'release':
      return [[node, 'resumes work that was waiting for a disk sync']];
    case 'restart':
      return [[node, 'restarts']];
    case 'fault':
    case 'heal':
      return [[`${kind === 'heal' ? 'end of' : kind} ${type}`, joinFaultText(describeFault(data as Fault, nodeNames))]];
    case 'fault-step':
      return [[`fault ${type}: next step`]];
    case 'deadline':
    case 'liveness':
      return [[`${kind} ${type}`], fields];
    case 'send':
      return [[link, type], payload];
    case 'drop':
      return [[link, type, palette.bad(`lost (${(data as { reason?: string } | undefined)?.reason})`)]];
    case 'duplicate':
      return [[link, type, 'duplicated']];
    case 'replay':
      return [[link, type, 'duplicated; the copy arrives much later']];
    case 'hold':
      return [[link, type, 'blocked: a fault is delaying this message or its link']];
    case 'damage':
      return [[link, type, palette.bad('corrupted in flight:')], fields];
    case 'note':
      return [['note:', String(data)]];
    case 'invoke':
    case 'return': {
      const { id, operation, result } = (data ?? {}) as { id?: number; operation?: unknown; result?: unknown };
      const ending = line.type === 'ok' ? 'returns' : `ends with outcome ${line.type}`;
      const [what, value] = kind === 'invoke' ? ['starts', operation] : [ending, result];
      return [[node, `operation ${id} ${what}`], (width) => inOneLine(value, width)];
    }
    case 'boot':
      return [[node, 'boots']];
    case 'exit':
      return [[node, palette.bad(describeProgramEnd(line.fact as ProgramEndFact | undefined))]];
    case 'sync-failed':
      return [[node, palette.bad('sync failed: its writes are lost')]];
    case 'lost-writes':
      return [[node, palette.bad(describeLostWrites((line.fact as LostWritesFact | undefined) ?? { writes: [] }))]];
    case 'violation':
      return [[`violation of ${type}`]];
    default:
      return [[node, kind, type], fields];
  }
}

/** Describes how a program exited. The result follows the node's name in a sentence. */
export function describeProgramEnd(end: ProgramEndFact | undefined): string {
  if (end?.type === 'disk-error') return `stops after a disk error: ${end.message}`;
  // The exit details can be missing if someone edited the failure file.
  return end === undefined ? 'exits' : `exits with code ${end.code}`;
}
