/** Formats trace lines: an event on one line, and its effects below it. */
import { formatMicros, type Fault, type TraceLine } from '@barksim/sim-core';
import { visibleLength } from './columns.ts';
import { describeFault } from './fault-text.ts';
import type { Palette } from './palette.ts';
import { inOneLine, payloadInOneLine, textInOneLine } from './values.ts';

export interface LineStyle {
  readonly palette: Palette;
  /** Maximum number of characters in a line. */
  readonly width: number;
  readonly nameOf: (node: number) => string;
  /** Describes a message or timer of a Node.js process. Returns undefined for other nodes. */
  readonly describe: (payload: unknown, node: string) => string | undefined;
}

const DETAIL_INDENT = '       ';
/** Minimum number of characters of a payload, even if the line then exceeds the width. */
const MIN_PAYLOAD_WIDTH = 24;

interface Wording {
  readonly words: readonly string[];
  /** Returns the end of the line, cut to the remaining width. */
  readonly rest?: (width: number) => string;
}

/** `#4711  12.000345s  n2 <- n3  AppendEntries  { term: 3 }`. */
export function describeEvent(line: TraceLine, style: LineStyle): string {
  const { palette, width } = style;
  const { words, rest } = wordEvent(line, style);
  return join([palette.heading(`#${line.i}`), palette.time(formatMicros(line.atMicros)), ...words], rest, width);
}

function wordEvent(line: TraceLine, style: LineStyle): Wording {
  const { palette, nameOf } = style;
  const node = palette.node(line.node ?? '');
  const type = palette.type(line.type ?? '');
  const payload = (rest: number): string => showPayload(line.data, line.node ?? '', style, rest);
  switch (line.kind) {
    case 'message':
      return { words: [`${node} <- ${palette.node(line.from ?? '')}`, type], rest: payload };
    case 'timer':
      return { words: [node, `timer ${type}`], rest: payload };
    case 'sync':
      return { words: [node, 'sync ends'] };
    case 'release':
      return { words: [node, 'resumes work that awaited a sync'] };
    case 'restart':
      return { words: [node, 'restarts'] };
    case 'fault':
    case 'heal':
      return { words: [`${line.kind} ${type}`], rest: (width) => faultInOneLine(line.data as Fault, nameOf, width) };
    case 'fault-step':
      return { words: [`fault ${type}: next step`] };
    case 'deadline':
      return { words: [`deadline ${type}`] };
    case 'liveness':
      return { words: [`liveness ${type}`], rest: payload };
    default:
      return { words: [node, line.kind, type] };
  }
}

/** Describes an effect of an event, such as a sent message. */
export function describeDetail(line: TraceLine, style: LineStyle): string {
  const { words, rest } = wordDetail(line, style);
  return DETAIL_INDENT + join(words, rest, style.width - DETAIL_INDENT.length);
}

/** Shows a message or timer of a node. */
export function showPayload(payload: unknown, node: string, { describe }: LineStyle, width: number): string {
  const text = describe(payload, node);
  return text === undefined ? payloadInOneLine(payload, width) : textInOneLine(text, width);
}

function wordDetail(line: TraceLine, style: LineStyle): Wording {
  const { palette } = style;
  const node = palette.node(line.node ?? '');
  const path = `${palette.node(line.from ?? '')} -> ${palette.node(line.to ?? '')}`;
  const type = palette.type(line.type ?? '');
  switch (line.kind) {
    case 'crash-point':
      return { words: [node, `crashes at ${type}`] };
    case 'send':
      return { words: [path, type], rest: (width) => showPayload(line.data, line.from ?? '', style, width) };
    case 'drop':
      return { words: [path, type, palette.removed(`lost (${dropReason(line.data)})`)] };
    case 'duplicate':
      return { words: [path, type, 'duplicated'] };
    case 'replay':
      return { words: [path, type, 'duplicated; the copy arrives much later'] };
    case 'hold':
      return { words: [path, type, 'blocked: link is clogged'] };
    case 'damage':
      return {
        words: [path, type, palette.removed('corrupted in flight:')],
        rest: (width) => payloadInOneLine(line.data, width),
      };
    case 'note':
      return { words: ['note:', String(line.data)] };
    case 'invoke': {
      const { id, operation } = line.data as { id: number; operation: unknown };
      return { words: [node, `operation ${id} starts`], rest: (width) => inOneLine(operation, width) };
    }
    case 'return': {
      const { id, result } = line.data as { id: number; result: unknown };
      return { words: [node, `operation ${id} ends ${line.type ?? ''}`], rest: (width) => inOneLine(result, width) };
    }
    case 'boot':
      return { words: [node, 'boots'] };
    case 'exit':
      return { words: [node, palette.removed(String(line.data))] };
    case 'sync-failed':
      return { words: [node, palette.removed('sync failed: its writes are lost')] };
    default:
      return { words: [line.kind, type], rest: (width) => payloadInOneLine(line.data, width) };
  }
}

function join(words: readonly string[], rest: Wording['rest'], width: number): string {
  const start = words.filter((word) => word !== '').join('  ');
  const end = rest?.(Math.max(MIN_PAYLOAD_WIDTH, width - visibleLength(start) - 2)) ?? '';
  return end === '' ? start : `${start}  ${end}`;
}

function dropReason(data: unknown): string {
  return String((data as { reason?: unknown } | undefined)?.reason ?? 'unknown reason');
}

/** Describes a fault without its kind. Cuts each value to the width. */
export function faultInOneLine(fault: Fault, nameOf: (node: number) => string, width: number): string {
  return describeFault(fault, { nameOf, show: (value) => inOneLine(value, width), withBeginning: true });
}
