/** A table that shows, for each kind of fault, the number of runs in which it was chosen, fired and had an effect. */
import type { FaultTallies } from '@barksim/fuzzer';
import { grouped } from '@barksim/sim-core';
import { sideBySide } from '../../output/tables.ts';

const HEADER = ['', 'chosen', 'fired', 'had effect'];

/** Formats the table in as many columns as fit in `width`. */
export function faultTable(tallies: FaultTallies, width: number): string {
  const rows = Object.entries(tallies).map(([kind, { drawn, fired, mattered }]) => [
    kind,
    ...[drawn, fired, mattered].map(grouped),
  ]);
  return sideBySide(rows, width, [HEADER]);
}

/** Removes the coverage entries that the fault table already shows. */
export function withoutFaults(
  coverage: Readonly<Record<string, number>>,
  tallies: FaultTallies,
): Record<string, number> {
  const isShown = (name: string): boolean =>
    /^(fault|effect|idle|unfired)\//.test(name) && name.slice(name.indexOf('/') + 1) in tallies;
  return Object.fromEntries(Object.entries(coverage).filter(([name]) => !isShown(name)));
}
