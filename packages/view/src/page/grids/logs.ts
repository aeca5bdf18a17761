/** Arranges the logs of all nodes at an event as a grid of node by index. */
import type { RunOverview } from '@barksim/debugger';
import type { Replica, ReplicaLog } from '@barksim/sim-core';
import { findLastAtMost } from '../rows.ts';

export interface GridRow {
  readonly node: number;
  /** Null while the node starts. */
  readonly replica: Replica | null;
  /** Set if the event has changed the node: its last known state. */
  readonly before: Replica | undefined;
}

/** One index, or several in which no log changes. */
export interface GridColumn {
  readonly first: number;
  readonly last: number;
}

export type GridCell =
  /** `unknown`: before the part of the log that the node shows. `hole`: a missing entry inside of it. */
  | { readonly kind: 'none' | 'snapshot' | 'unknown' | 'hole' }
  | { readonly kind: 'entry'; readonly term: number; readonly isCommitted: boolean; readonly isStored: boolean };

/** The width of a column for several indexes, in columns for one. */
const FOLDED_WIDTH = 2;
const COLORS = 8;

/** Returns the class that colors a cell. */
export function colorAt(position: number): string {
  return `hue${position % COLORS}`;
}

export function hasReplicas({ replicas }: RunOverview): boolean {
  return replicas.some((changes) => changes.some(({ replica }) => replica !== null));
}

/** Returns the nodes after an event. */
export function rowsAt({ replicas }: RunOverview, index: number): GridRow[] {
  return replicas.flatMap((changes, node) => {
    if (changes.length === 0) return [];
    const at = findLastAtMost(changes, index, ({ since }) => since);
    const { since, replica } = changes[at]!;
    const earlier =
      since === index ? changes.findLast((each, place) => place < at && each.replica !== null) : undefined;
    return { node, replica: since > index ? null : replica, before: earlier?.replica ?? undefined };
  });
}

/** Whether the event has taken a term, a vote or an entry from the node. */
export function hasLost({ replica, before }: GridRow): boolean {
  if (replica === null || before === undefined) return false;
  const hadVote = typeof before.vote === 'string';
  if (replica.term < before.term || (replica.term === before.term && hadVote && replica.vote !== before.vote))
    return true;
  const { log } = replica;
  return (before.log?.spans ?? []).some(([term, last]) => {
    const cell = cellAt(log, last);
    return cell.kind === 'entry' ? cell.term !== term : cell.kind === 'none';
  });
}

export function lastIndexOf({ firstIndex, spans }: ReplicaLog): number {
  return spans.at(-1)?.[1] ?? firstIndex - 1;
}

export function cellAt(log: ReplicaLog | undefined, index: number): GridCell {
  if (log === undefined || index > lastIndexOf(log)) return { kind: 'none' };
  const { firstIndex, spans, commitIndex, snapshotIndex = -1, storedIndex = Infinity } = log;
  if (index < firstIndex) return { kind: index <= snapshotIndex ? 'snapshot' : 'unknown' };
  const [term] = spans.find(([, last]) => index <= last)!;
  if (term === null) return { kind: 'hole' };
  return { kind: 'entry', term, isCommitted: index <= commitIndex, isStored: index <= storedIndex };
}

/**
 * Returns columns for all indexes. While there are more than `room`, it folds ranges in which no log changes, the oldest
 * first. A `marked` index keeps its own column.
 */
export function chooseColumns(logs: readonly ReplicaLog[], marked: readonly number[], room: number): GridColumn[] {
  const start = Math.min(1, ...logs.map(({ firstIndex }) => firstIndex));
  const ends = logs.flatMap(({ firstIndex, spans, commitIndex, snapshotIndex = 0, storedIndex = 0 }) => [
    ...spans.map(([, last]) => last),
    firstIndex - 1,
    commitIndex,
    snapshotIndex,
    storedIndex,
  ]);
  const lasts = [...new Set([...ends, ...marked.flatMap((index) => [index - 1, index])])]
    .filter((index) => index >= start)
    .sort((one, other) => one - other);
  let excess = (lasts.at(-1) ?? 0) - start + 1 - room;
  return lasts.flatMap((last, place) => {
    const first = (lasts[place - 1] ?? start - 1) + 1;
    const length = last - first + 1;
    const folded = excess > 0 && length > FOLDED_WIDTH ? Math.min(length, excess + FOLDED_WIDTH) : 0;
    if (folded > 0) excess -= folded - FOLDED_WIDTH;
    const singles = Array.from({ length: length - folded }, (_, at) => first + folded + at);
    return [
      ...(folded > 0 ? [{ first, last: first + folded - 1 }] : []),
      ...singles.map((index) => ({ first: index, last: index })),
    ];
  });
}

/** Returns the terms of all entries of a run, in order. Neighbors get different colors, however far apart they are. */
export function listTerms({ replicas }: RunOverview): number[] {
  const terms = new Set<number>();
  for (const { replica } of replicas.flat())
    for (const [term] of replica?.log?.spans ?? []) if (term !== null) terms.add(term);
  return [...terms].sort((one, other) => one - other);
}
