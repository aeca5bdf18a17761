/** `disk`: shows the contents of a node's disk, and what is durable. */
import type { NamedFile } from '@barksim/sim-core/internal';
import type { DebugNode } from '../../cursor/debug-cursor.ts';
import { inOneLine, textInOneLine } from '../../rendering/values.ts';
import { parseCount, type Command, type CommandContext } from '../command.ts';
import { parseNode } from './inspection.ts';

type DiskSave = ReturnType<DebugNode['disk']['save']>;
type LogSave = DiskSave['logs'][number][1];

const BYTES_SHOWN = 16;

export const disk: Command = {
  names: ['disk', 'd'],
  usage: 'disk [node] [n]',
  maxWords: 2,
  group: 'inspection',
  summary: 'show logs, cells and files of a node, and whether they are durable or damaged',
  details: [
    'Shows the last n records of each log (default 5). A power loss would lose everything that is marked "not durable".',
  ],
  examples: ['disk n2', 'd n2 20'],
  run(context, words) {
    const node = parseNode(context, words[0]);
    const records = parseCount(words[1], 5, 1, 'number of records');
    const saved = node.disk.save();
    const pending = saved.pending.length;
    const acknowledged = pending - (saved.writtenCount - saved.durableCount);
    const silentlyLost = acknowledged > 0 ? ` (${acknowledged} of them after a sync that reported success)` : '';
    const sync = (saved.syncCovers >= 0 ? ', sync in progress' : '') + silentlyLost;
    const status =
      pending === 0 ? 'all durable' : `${pending} ${pending === 1 ? 'write is' : 'writes are'} not durable${sync}`;
    const lines = [`${context.style.palette.node(node.name)}: ${status}`];
    for (const [name, log] of saved.logs) lines.push(...describeLog(name, log, records, context));
    const files = node.nodeKind.inspector.filesOf?.(saved);
    if (files === undefined) lines.push(...describeCells(saved, context), ...describeFiles(saved, context));
    else lines.push(...files.flatMap((file) => describeNamedFile(file, context)));
    if (lines.length === 1) lines.push('  empty');
    return lines;
  },
  complete: ({ cursor }) => cursor.vocabulary.nodes,
};

function describeLog(name: string, log: LogSave, maxRecords: number, { style }: CommandContext): string[] {
  const { firstIndex, records, durableFirstIndex, durable } = log;
  const lastIndex = firstIndex + records.length - 1;
  const durableLast = durableFirstIndex + durable.length - 1;
  const extent = records.length === 0 ? 'empty' : `${firstIndex}..${lastIndex}`;
  const durableExtent = durable.length === 0 ? 'none' : `${durableFirstIndex}..${durableLast}`;
  const lines = [`  log ${style.palette.type(name)}  ${extent}, durable: ${durableExtent}`];
  const from = Math.max(0, records.length - maxRecords);
  if (from > 0) lines.push(style.palette.faint(`    ${from} earlier ${from === 1 ? 'record' : 'records'}`));
  for (let at = from; at < records.length; at += 1) {
    const index = firstIndex + at;
    const isDurable = index <= durableLast && durable[index - durableFirstIndex] === records[at];
    const damage = log.damage?.find((one) => one.index === index);
    const mark =
      damage !== undefined
        ? style.palette.bad(`  (${damage.code} on read: ${damage.label})`)
        : isDurable
          ? ''
          : style.palette.bad('  (not durable)');
    lines.push(`    ${index}  ${inOneLine(records[at], style.width - 24)}${mark}`);
  }
  return lines;
}

function describeCells(saved: DiskSave, { style }: CommandContext): string[] {
  return saved.cells.flatMap(([name, cell]) => {
    const value = cell.value === undefined ? 'absent' : inOneLine(cell.value, style.width - 24);
    const lines = [`  cell ${style.palette.type(name)}  ${value}`];
    if (cell.value !== cell.durable) {
      const durable = cell.durable === undefined ? 'none' : inOneLine(cell.durable, style.width - 24);
      lines.push(style.palette.bad(`    not durable; durable value: ${durable}`));
    }
    const damage = cell.damage?.at(-1);
    if (damage !== undefined) {
      const seen =
        damage.code === null ? `reads as ${inOneLine(damage.value, style.width - 24)}` : `${damage.code} on read`;
      lines.push(style.palette.bad(`    damaged (${damage.label}): ${seen}`));
    }
    return lines;
  });
}

function describeFiles(saved: DiskSave, { style }: CommandContext): string[] {
  return saved.files.flatMap(([name, file]) => {
    const lines = [
      `  file ${style.palette.type(name)}  ${extentOf(file.bytes)}${file.bytes === undefined ? '' : `  ${startOf(file.bytes)}`}`,
    ];
    if (!areEqual(file.bytes, file.durable)) {
      lines.push(
        style.palette.bad(
          `    not durable; durable content: ${file.durable === undefined ? 'none' : `${extentOf(file.durable)}  ${startOf(file.durable)}`}`,
        ),
      );
    }
    for (const { label, offset, length, bytes } of file.damage ?? []) {
      const seen = bytes === null ? 'EIO on read' : `reads as ${startOf(bytes)}`;
      lines.push(style.palette.bad(`    damaged (${label}): bytes ${offset} to ${offset + length}, ${seen}`));
    }
    return lines;
  });
}

/** Describes a file of a Node.js process. */
function describeNamedFile({ path, bytes, durable }: NamedFile, { style }: CommandContext): string[] {
  const show = (content: Uint8Array | undefined): string =>
    content === undefined ? 'none' : `${extentOf(content)}  ${textOrBytes(content, style.width - path.length - 24)}`;
  const lines = [`  ${style.palette.type(path)}  ${bytes === undefined ? 'deleted' : show(bytes)}`];
  if (!areEqual(bytes, durable)) lines.push(style.palette.bad(`    not durable; durable content: ${show(durable)}`));
  return lines;
}

function textOrBytes(bytes: Uint8Array, width: number): string {
  const text = new TextDecoder().decode(bytes.subarray(0, width * 4));
  // oxlint-disable-next-line eslint/no-control-regex -- finds binary data
  return /[\x00-\x08\ufffd]/.test(text) ? startOf(bytes) : textInOneLine(text, width);
}

function extentOf(bytes: Uint8Array | undefined): string {
  return bytes === undefined ? 'absent' : `${bytes.length} ${bytes.length === 1 ? 'byte' : 'bytes'}`;
}

/** Formats the first bytes as hexadecimal numbers. */
function startOf(bytes: Uint8Array): string {
  const shown = Array.from(bytes.subarray(0, BYTES_SHOWN), (byte) => byte.toString(16).padStart(2, '0')).join(' ');
  return bytes.length > BYTES_SHOWN ? `${shown} …` : shown;
}

function areEqual(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return (
    a === b || (a !== undefined && b !== undefined && a.length === b.length && a.every((byte, at) => byte === b[at]))
  );
}
