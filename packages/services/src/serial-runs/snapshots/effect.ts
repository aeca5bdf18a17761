/** Decides what a request has done to the data, and whether a comparison would show its loss. */
import { compareSnapshots, NO_NOISE, type Noise } from './compare.ts';
import { namesOf } from './describe-difference.ts';
import type { Snapshot } from './snapshot.ts';

export interface Effect {
  /** The changed tables, without the ignored ones. */
  readonly tables: readonly string[];
  /** The changed fields and tables, if the comparison leaves out all of them. Otherwise empty. */
  readonly leftOut: readonly string[];
}

/**
 * `restless` names what also changes without a request, such as a heartbeat. Such a change only counts if the comparison
 * shows it.
 */
export function effectOf(before: Snapshot, after: Snapshot, noise: Noise, restless: readonly string[] = []): Effect {
  const { tables } = compareSnapshots(after, before, { ...NO_NOISE, ignore: [...noise.ignore, ...restless] });
  const shown = compareSnapshots(after, before, noise).tables;
  if (shown.length > 0) return { tables: [...new Set([...tables, ...shown])], leftOut: [] };
  return { tables, leftOut: listChanges(before, after, restless) };
}

/** Returns all fields and tables that have changed. A row that has only expired is no change. */
export function listChanges(before: Snapshot, after: Snapshot, ignore: readonly string[] = []): string[] {
  const noise = { ...NO_NOISE, ignore };
  const expiringOf = ({ expiring = {} }: Snapshot): Snapshot => ({ nodes: expiring, unreadable: {} });
  const { rows } = compareSnapshots(expiringOf(after), expiringOf(before), noise);
  const written = rows.flatMap(({ kind, table }) => (kind === 'missing' ? [] : table));
  return [...new Set([...namesOf(compareSnapshots(after, before, noise)), ...written])];
}

export function describeLeftOut(names: readonly string[]): string {
  return `it changes only ${names.join(', ')}. The comparison leaves out what is generated, expires, is in \`ignore\`, or moves by less than a few minutes, so a lost change cannot show`;
}
