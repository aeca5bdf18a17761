/** Formats trace lines: an event on one line, with index and time, and its effects indented below it. */
import { inspect } from 'node:util';
import { EVENT_KINDS, formatMicros, type Fault, type TraceLine } from '@barksim/sim-core';
import { describeFault } from '../rendering/fault-text.ts';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

export interface TraceTextOptions {
  readonly style: Style;
  /** Maximum number of characters in a line. Longer lines are cut. */
  readonly width: number;
  /** Indexed by node. Faults refer to nodes by index. */
  readonly nodeNames: readonly string[];
}

const MARGIN = '  ';
const DETAIL_INDENT = '  ';

export function formatTraceLines(lines: readonly TraceLine[], options: TraceTextOptions): string[] {
  const { style, width } = options;
  const indexWidth = Math.max(0, ...lines.map((line) => String(line.i).length));
  const timeWidth = Math.max(0, ...lines.map((line) => formatMicros(line.atMicros).length));
  return lines.map((line) => {
    const isEvent = EVENT_KINDS.has(line.kind);
    const index = `#${line.i}`.padStart(indexWidth + 1);
    const position = `${MARGIN}${index}${MARGIN}${formatMicros(line.atMicros).padStart(timeWidth)}${MARGIN}`;
    const margin = isEvent ? position : ' '.repeat(position.length) + DETAIL_INDENT;
    const text = cut(describeTraceLine(line, options.nodeNames), width - margin.length);
    if (line.kind === 'violation') return margin + style.bad(text);
    return isEvent ? style.faint(margin) + text : style.faint(margin + text);
  });
}

/** Describes a line without its index and time. */
export function describeTraceLine(line: TraceLine, nodeNames: readonly string[]): string {
  const { kind, node, from, to, type, data } = line;
  switch (kind) {
    case 'message':
      return join(`${node} <- ${from}`, type, payload(data));
    case 'timer':
      return join(node, `timer ${type}`, payload(data));
    case 'sync':
      return join(node, 'sync ends');
    case 'fault':
    case 'heal':
      return join(`${kind} ${type}`, faultText(data as Fault, nodeNames));
    case 'fault-step':
      return `fault ${type}: next step`;
    case 'crash-point':
      return join(node, `crashes at ${type}`);
    case 'send':
      return join(`${from} -> ${to}`, type, payload(data));
    case 'drop':
      return join(`${from} -> ${to}`, type, `lost (${String((data as { reason?: unknown } | undefined)?.reason)})`);
    case 'duplicate':
      return join(`${from} -> ${to}`, type, 'duplicated');
    case 'replay':
      return join(`${from} -> ${to}`, type, 'duplicated; the copy arrives much later');
    case 'hold':
      return join(`${from} -> ${to}`, type, 'blocked: link is clogged');
    case 'damage':
      return join(`${from} -> ${to}`, type, 'corrupted in flight:', payload(data));
    case 'restart':
      return join(node, 'restarts');
    case 'exit':
      return join(node, printable(String(data)));
    case 'sync-failed':
      return join(node, 'sync failed: its writes are lost');
    case 'note':
      return join('note:', printable(String(data)));
    case 'violation':
      return `violation of ${type}`;
    default:
      return join(node, kind, type, payload(data));
  }
}

function join(...parts: (string | undefined)[]): string {
  return parts.filter((part) => part !== undefined && part !== '').join(MARGIN);
}

/** Omits the type, which is already in the line. */
function payload(data: unknown): string {
  if (data === undefined) return '';
  if (typeof data !== 'object' || data === null || !('type' in data)) return inOneLine(data);
  const { type: _type, ...rest } = data;
  return Object.keys(rest).length === 0 ? '' : inOneLine(rest);
}

function inOneLine(value: unknown): string {
  return inspect(value, { depth: 6, breakLength: Infinity, compact: true, maxArrayLength: 20, maxStringLength: 100 });
}

function faultText(fault: Fault, nodeNames: readonly string[]): string {
  const nameOf = (node: number): string => nodeNames[node] ?? String(node);
  return describeFault(fault, { nameOf, show: inOneLine, withBeginning: false });
}

function cut(text: string, width: number): string {
  return text.length <= width ? text : `${text.slice(0, Math.max(0, width - 3))}...`;
}
