/** Describes what is on a node's disk and which parts are durable. */
import { counted, type NamedFile } from '@barksim/sim-core';
import type { DiskImage } from '@barksim/sim-core/internal';
import type { DebugNode } from './debug-cursor.ts';
import { maskAt, type Mask } from '../rendering/paths.ts';
import type { LineStyle } from '../rendering/trace-lines.ts';
import { inOneLine, textInOneLine } from '../rendering/values.ts';

interface DiskStyle extends Pick<LineStyle, 'palette' | 'width'> {
  readonly mask: Mask;
}

type LogSave = DiskImage['logs'][number][1];
type FileSave = Partial<DiskImage['files'][number][1]>;

export const RECORDS_SHOWN = 5;
const BYTES_SHOWN = 16;

/** Describes a node's disk, showing the last `records` records of each log. */
export function describeDisk(node: DebugNode, style: DiskStyle, records = RECORDS_SHOWN): string[] {
  const saved = node.disk.save();
  const pending = saved.pending.length;
  const acknowledged = pending - (saved.writtenCount - saved.durableCount);
  const silentlyLost = acknowledged > 0 ? ` (${acknowledged} of them despite a sync that reported success)` : '';
  const sync = (saved.syncCovers >= 0 ? ', sync in progress' : '') + silentlyLost;
  const status =
    pending === 0 ? 'all durable' : `${pending} ${pending === 1 ? 'write is' : 'writes are'} not durable${sync}`;
  const lines = [`${style.palette.node(node.name)}: ${status}`];
  for (const [name, log] of saved.logs) lines.push(...describeLog(name, log, records, style));
  const named = node.nodeKind.inspector.filesOf?.(saved);
  if (named === undefined) lines.push(...describeCells(saved, style));
  const files = named ?? saved.files.map(([name, file]) => ({ path: `file ${name}`, ...file }));
  lines.push(...files.flatMap((file) => describeFile(file, style)));
  if (lines.length === 1) lines.push('  empty');
  // File and cell names can contain credentials too.
  return style.mask(lines);
}

function describeLog(name: string, log: LogSave, maxRecords: number, style: DiskStyle): string[] {
  const { firstIndex, records, durableFirstIndex, durable } = log;
  const lastIndex = firstIndex + records.length - 1;
  const durableLast = durableFirstIndex + durable.length - 1;
  const extent = records.length === 0 ? 'empty' : `${firstIndex}..${lastIndex}`;
  const durableExtent = durable.length === 0 ? 'none' : `${durableFirstIndex}..${durableLast}`;
  const lines = [`  log ${style.palette.type(name)}  ${extent}, durable: ${durableExtent}`];
  const from = Math.max(0, records.length - maxRecords);
  if (from > 0) lines.push(style.palette.faint(`    ${counted(from, 'earlier record')}`));
  for (let at = from; at < records.length; at += 1) {
    const index = firstIndex + at;
    const isDurable = index <= durableLast && durable[index - durableFirstIndex] === records[at];
    const damage = log.damage?.find((one) => one.index === index);
    let mark = '';
    if (damage !== undefined) mark = style.palette.bad(`  (${damage.code} on read: ${damage.label})`);
    else if (!isDurable) mark = style.palette.bad('  (not durable)');
    lines.push(`    ${index}  ${describeStored(name, records[at], style)}${mark}`);
  }
  return lines;
}

function describeCells(saved: DiskImage, style: DiskStyle): string[] {
  return saved.cells.flatMap(([name, cell]) => {
    const value = cell.value === undefined ? 'absent' : describeStored(name, cell.value, style);
    const lines = [`  cell ${style.palette.type(name)}  ${value}`];
    if (cell.value !== cell.durable) {
      const durable = cell.durable === undefined ? 'none' : describeStored(name, cell.durable, style);
      lines.push(style.palette.bad(`    not durable; durable value: ${durable}`));
    }
    const damage = cell.damage?.at(-1);
    if (damage !== undefined) {
      const seen =
        damage.code === null ? `reads as ${describeStored(name, damage.value, style)}` : `${damage.code} on read`;
      lines.push(style.palette.bad(`    damaged (${damage.label}): ${seen}`));
    }
    return lines;
  });
}

/** Formats a value stored on disk, redacting it if its `name` suggests a credential. */
function describeStored(name: string, value: unknown, { mask, width }: DiskStyle): string {
  return inOneLine(maskAt(mask, [name], value), width - 24);
}

function describeFile(
  { path, bytes, durable, damage }: NamedFile & Pick<FileSave, 'damage'>,
  style: DiskStyle,
): string[] {
  const contentStyle = { ...style, width: style.width - path.length - 24 };
  const show = (content: Uint8Array | undefined): string =>
    content === undefined ? 'none' : `${counted(content.length, 'byte')}  ${textOrBytes(content, contentStyle)}`;
  const lines = [`  ${style.palette.type(path)}  ${bytes === undefined ? 'deleted' : show(bytes)}`];
  if (!areEqual(bytes, durable)) lines.push(style.palette.bad(`    not durable; durable content: ${show(durable)}`));
  for (const { label, offset, length, bytes: read } of damage ?? []) {
    const seen = read === null ? 'EIO on read' : `reads as ${startOf(read)}`;
    lines.push(style.palette.bad(`    damaged (${label}): bytes ${offset} to ${offset + length}, ${seen}`));
  }
  return lines;
}

function textOrBytes(bytes: Uint8Array, { mask, width }: DiskStyle): string {
  const text = new TextDecoder().decode(bytes.subarray(0, width * 4));
  // oxlint-disable-next-line eslint/no-control-regex -- finds binary data
  return /[\x00-\x08\ufffd]/.test(text) ? startOf(bytes) : textInOneLine(mask(text), width);
}

/** Formats the first few bytes as hex. */
function startOf(bytes: Uint8Array): string {
  const shown = Array.from(bytes.subarray(0, BYTES_SHOWN), (byte) => byte.toString(16).padStart(2, '0')).join(' ');
  return bytes.length > BYTES_SHOWN ? `${shown} …` : shown;
}

function areEqual(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return (
    a === b || (a !== undefined && b !== undefined && a.length === b.length && a.every((byte, at) => byte === b[at]))
  );
}
