/** A table of the faults of a campaign: in how many runs each kind was drawn, fired and had an effect. */
import type { FaultTallies } from '@barksim/fuzzer';
import { grouped } from '@barksim/sim-core';
import { alignedRows } from '../../output/tables.ts';

const HEADER = ['', 'drawn', 'fired', 'had effect'];

/** Uses as many columns as fit into `width`. */
export function faultTable(tallies: FaultTallies, width: number): string {
  const rows = Object.entries(tallies).map(([kind, { drawn, fired, mattered }]) => [
    kind,
    ...[drawn, fired, mattered].map(grouped),
  ]);
  const columns = HEADER.map((title, column) =>
    Math.max(title.length, ...rows.map((row) => (row[column] as string).length)),
  );
  const blockWidth = columns.reduce((sum, each) => sum + each + 2, 0);
  const blocks = Math.max(1, Math.min(rows.length, Math.floor(width / blockWidth)));
  const height = Math.ceil(rows.length / blocks);
  const lines = Array.from({ length: height }, (_, line) =>
    Array.from({ length: blocks }, (__, block) => rows[block * height + line] ?? HEADER.map(() => '')).flat(),
  );
  const header = Array.from({ length: blocks }, () => HEADER).flat();
  return alignedRows(
    [header, ...lines],
    header.map((_, at) => at).filter((at) => at % HEADER.length > 0),
  );
}

/** Removes the coverage that the table of faults already shows. */
export function withoutFaults(
  coverage: Readonly<Record<string, number>>,
  tallies: FaultTallies,
): Record<string, number> {
  const isShown = (name: string): boolean =>
    /^(fault|effect|idle|unfired)\//.test(name) && name.slice(name.indexOf('/') + 1) in tallies;
  return Object.fromEntries(Object.entries(coverage).filter(([name]) => !isShown(name)));
}
