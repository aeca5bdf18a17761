/** Tables without borders. */
import Table from 'cli-table3';
import { grouped } from '@barksim/sim-core';

const BLANK = {
  top: '',
  'top-mid': '',
  'top-left': '',
  'top-right': '',
  bottom: '',
  'bottom-mid': '',
  'bottom-left': '',
  'bottom-right': '',
  left: '',
  'left-mid': '',
  mid: '',
  'mid-mid': '',
  right: '',
  'right-mid': '',
  middle: '',
};

/** Aligns the cells of each column, with two spaces before each column. */
export function alignedRows(rows: readonly (readonly string[])[], rightAligned: readonly number[] = []): string {
  const columns = Math.max(0, ...rows.map((row) => row.length));
  const table = new Table({
    chars: BLANK,
    colAligns: Array.from({ length: columns }, (_, index) => (rightAligned.includes(index) ? 'right' : 'left')),
    style: { 'padding-left': 2, 'padding-right': 0, head: [], border: [], compact: true },
  });
  table.push(...rows.map((row) => [...row]));
  return table
    .toString()
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n');
}

/** Formats names and counts as a table, sorted by name, in as many columns as fit in `width`. */
export function coverageTable(coverage: Readonly<Record<string, number>>, width: number): string {
  const entries = Object.entries(coverage).sort(([left], [right]) => (left < right ? -1 : 1));
  if (entries.length === 0) return '  none';
  const rows = entries.map(([name, count]) => [name, grouped(count)]);
  return sideBySide(rows, width);
}

/** Lays out rows in as many side-by-side blocks as fit in `width`. Each block starts with `headers`. */
export function sideBySide(rows: readonly string[][], width: number, headers: readonly string[][] = []): string {
  const all = [...headers, ...rows];
  const columnWidths = all[0]!.map((_, column) => Math.max(...all.map((row) => row[column]!.length)));
  const blockWidth = columnWidths.reduce((sum, each) => sum + each + 2, 0);
  const blockCount = Math.max(1, Math.min(rows.length, Math.floor(width / blockWidth)));
  const height = Math.ceil(rows.length / blockCount);
  const blocks = Array.from({ length: blockCount }, (_, at) =>
    headers.concat(rows.slice(at * height, (at + 1) * height)),
  );
  const blank = columnWidths.map(() => '');
  const lines = blocks[0]!.map((_, line) => blocks.flatMap((block) => block[line] ?? blank));
  const countColumns = [...lines[0]!.keys()].filter((column) => column % blank.length > 0);
  return alignedRows(lines, countColumns);
}
