/** Determines how a request changed the data, and whether `compareSnapshots` would notice if that change were lost. */
import { maskPrivateValues } from '@barksim/wire';
import { compareSnapshots, NO_NOISE, type Noise } from './compare.ts';
import { compareParts, partsOf, type Part } from './difference-parts.ts';
import type { Snapshot } from './snapshot.ts';

export interface Effect {
  /** The changed tables. */
  readonly tables: readonly string[];
  /** If the request only changed data that is ignored when runs are compared, the names of those fields and tables. */
  readonly leftOut: readonly string[];
}

/**
 * Returns the tables that a request changed. `restless` lists data that changes even without requests, such as a
 * heartbeat row. Within that data, changes to generated values and small changes to timestamps are ignored.
 */
export function effectOf(before: Snapshot, after: Snapshot, noise: Noise, restless: readonly string[] = []): Effect {
  const { tables } = compareSnapshots(after, before, NO_NOISE, restless);
  const shown = compareSnapshots(after, before, noise).tables;
  if (shown.length > 0) return { tables: [...new Set([...tables, ...shown])], leftOut: [] };
  return { tables, leftOut: listChanges(before, after, restless) };
}

/** Returns the data that a request changed, if losing the whole change would only leave accepted differences. */
export function listUnnoticed(
  { before, after }: Readonly<Record<'before' | 'after', Snapshot>>,
  noise: Noise,
  isAccepted: (part: Part) => boolean,
  restless: readonly string[] = [],
): string[] {
  const { accepted, wrong } = compareParts(before, after, noise, isAccepted);
  if (accepted.length === 0 || wrong.length > 0) return [];
  return [...new Set([...listChanges(before, after, restless), ...accepted.map(({ data }) => data)])];
}

/** Returns all fields and tables that changed. A row expiring doesn't count as a change. */
export function listChanges(before: Snapshot, after: Snapshot, without: readonly string[] = []): string[] {
  const expiringOf = ({ expiring = {} }: Snapshot): Snapshot => ({ nodes: expiring, unreadable: {} });
  const { rows } = compareSnapshots(expiringOf(after), expiringOf(before), NO_NOISE, without);
  const written = rows.flatMap(({ kind, table }) => (kind === 'missing' ? [] : table));
  const parts = compareSnapshots(after, before, NO_NOISE, without).rows.flatMap(partsOf);
  const wholes = new Set(parts.map(({ data }) => data));
  const changed = parts.map(({ table, data }) => (wholes.has(table) ? table : data));
  return [...new Set([...changed.sort(), ...written])];
}

export function describeLeftOut(names: readonly string[]): string {
  const changed = maskPrivateValues(names.join(', '));
  return (
    `it changes only ${changed}. The comparison skips data that is generated, expires, ` +
    'is accepted for any request, or is a timestamp that changes only slightly, so it would not notice a lost change'
  );
}
