/** Summarizes a node's Raft state for the table of logs in an HTML report. Never runs while fuzzing. */
import type { DurableView, Narrator, Replica, ReplicaLog } from '@barksim/sim-core';
import type { RaftDiskView, KitOptions, RaftNode, RaftView } from './views.ts';

export function replicaReader(kit: KitOptions): NonNullable<Narrator['replica']> {
  const stored = kit.disk === 'none' ? undefined : kit.disk;
  return (state, disk, names): Replica | undefined => {
    const view = state === undefined ? undefined : kit.view(state);
    if (!view) return undefined;
    const nameOf = (node: RaftNode | null): string | null => (typeof node === 'number' ? (names[node] ?? null) : node);
    const { term = 0, votedFor = null } = stored?.hardState(disk) ?? {};
    return {
      role: view.role,
      term: view.term,
      ...(view.votedFor !== undefined && { vote: nameOf(view.votedFor) }),
      ...(stored && { stored: { term, vote: nameOf(votedFor) } }),
      ...(view.log && { log: readLog(kit, view, stored, disk) }),
    };
  };
}

function readLog(
  { termOf = (entry) => entry.term }: KitOptions,
  { log = [], firstIndex = 1, commitIndex = 0, snapshotIndex }: RaftView,
  stored: RaftDiskView | undefined,
  disk: DurableView,
): ReplicaLog {
  const termAt = (index: number): number | null => {
    const entry = log[index - firstIndex] ?? null;
    return entry === null ? null : termOf(entry);
  };
  const lastIndex = firstIndex + log.length - 1;
  const spans: [term: number | null, lastIndex: number][] = [];
  for (let index = firstIndex; index <= lastIndex; index += 1) {
    const term = termAt(index);
    const span = spans.at(-1);
    if (span?.[0] === term) span[1] = index;
    else spans.push([term, index]);
  }
  const known = { firstIndex, spans, commitIndex, ...(snapshotIndex !== undefined && { snapshotIndex }) };
  if (stored?.termAt === undefined) return known;
  const covered = stored.snapshotIndex?.(disk) ?? -1;
  const isStored = (index: number): boolean => index <= covered || stored.termAt!(disk, index) === termAt(index);
  return { ...known, storedIndex: findLast(firstIndex, lastIndex, isStored) };
}

/**
 * Returns the last index for which `holds` is true, or `first - 1`. It uses binary search, because each call to `holds`
 * may parse a file. That works because a disk that has an entry also has the earlier ones (§5.3).
 */
function findLast(first: number, last: number, holds: (index: number) => boolean): number {
  let low = first - 1;
  let high = last;
  for (let middle = last; low < high; middle = Math.ceil((low + high) / 2)) {
    if (holds(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}
