/** Lays out all nodes' logs at a given event as a grid, with one row per node and one column per index. */
import type { RunOverview } from '@barksim/debugger';
import type { Replica, ReplicaLog } from '@barksim/sim-core';
import { findLastAtMost } from '../rows.ts';

export interface GridRow {
  readonly node: number;
  /** The node's state, or null while it is starting. */
  readonly replica: Replica | null;
  /** The node's last known state before the event. Set only if the event changed the node. */
  readonly before: Replica | undefined;
}

/** A single log index, or a collapsed range of indexes whose columns would all look the same. */
export interface GridColumn {
  readonly first: number;
  readonly last: number;
}

export type GridCell =
  /** `unknown` is an index before the first entry that the node exposes. `hole` is a missing entry after that. */
  | { readonly kind: 'none' | 'snapshot' | 'unknown' | 'hole' }
  | { readonly kind: 'entry'; readonly term: number; readonly isCommitted: boolean; readonly isStored: boolean };

/** The width of a collapsed range, measured in regular columns. */
const FOLDED_WIDTH = 2;
const COLORS = 8;

/** Returns the CSS class for a cell's color. */
export function colorAt(position: number): string {
  return `hue${position % COLORS}`;
}

export function hasReplicas({ replicas }: RunOverview): boolean {
  return replicas.some((changes) => changes.some(({ replica }) => replica !== null));
}

/** Returns one row per replica, with its state after the given event. */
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

/** Whether the node lost its term, its vote or a log entry in this event. */
export function hasLost({ replica, before }: GridRow): boolean {
  if (replica === null || before === undefined) return false;
  const hadVote = typeof before.vote === 'string';
  const lostVote = hadVote && replica.term === before.term && replica.vote !== before.vote;
  if (replica.term < before.term || lostVote) return true;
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
 * Returns columns that cover every log index. If there would be more than `room`, ranges of identical columns are
 * collapsed, oldest first. A `marked` index always keeps its own column.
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

/**
 * Returns the sorted terms of all log entries in a run. A term's position in this list picks its color, so consecutive
 * terms look different even if term numbers were skipped.
 */
export function listTerms({ replicas }: RunOverview): number[] {
  const terms = new Set<number>();
  for (const { replica } of replicas.flat())
    for (const [term] of replica?.log?.spans ?? []) if (term !== null) terms.add(term);
  return [...terms].sort((one, other) => one - other);
}
