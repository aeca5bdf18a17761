/** Summarizes a node's Raft state for the table of logs in an HTML report. Never runs while fuzzing. */
import { countLeading } from '@barksim/checkers/internal';
import type { DurableView, Narrator, Replica, ReplicaLog } from '@barksim/sim-core';
import { lastIndexOf, nameRole, termAt } from './narration/words.ts';
import type { RaftDiskView, KitOptions, RaftNode, RaftView } from './views.ts';

export function replicaReader(kit: KitOptions): NonNullable<Narrator['replica']> {
  const stored = kit.disk === 'none' ? undefined : kit.disk;
  return (state, disk, names): Replica | undefined => {
    const view = state === undefined ? undefined : kit.view(state);
    if (!view) return undefined;
    const nameOf = (node: RaftNode | null): string | null => (typeof node === 'number' ? (names[node] ?? null) : node);
    const { term = 0, votedFor = null } = stored?.hardState(disk) ?? {};
    return {
      role: nameRole(kit, view),
      term: view.term,
      ...(view.votedFor !== undefined && { vote: nameOf(view.votedFor) }),
      ...(stored && { stored: { term, vote: nameOf(votedFor) } }),
      ...(view.log && { log: readLog(kit, view, stored, disk) }),
    };
  };
}

function readLog(kit: KitOptions, view: RaftView, stored: RaftDiskView | undefined, disk: DurableView): ReplicaLog {
  const { firstIndex = 1, commitIndex = 0, snapshotIndex } = view;
  const termOf = (index: number): number | null => termAt(kit, view, index) ?? null;
  const lastIndex = lastIndexOf(view);
  const spans: [term: number | null, lastIndex: number][] = [];
  for (let index = firstIndex; index <= lastIndex; index += 1) {
    const term = termOf(index);
    const span = spans.at(-1);
    if (span?.[0] === term) span[1] = index;
    else spans.push([term, index]);
  }
  const known = { firstIndex, spans, commitIndex, ...(snapshotIndex !== undefined && { snapshotIndex }) };
  if (stored?.termAt === undefined) return known;
  const covered = stored.snapshotIndex?.(disk) ?? -1;
  const isStored = (index: number): boolean => index <= covered || stored.termAt!(disk, index) === termOf(index);
  if (lastIndex < firstIndex || isStored(lastIndex)) return { ...known, storedIndex: lastIndex };
  // Each read may parse a file, so use binary search. A disk that has an entry also has the earlier ones (§5.3).
  const count = countLeading(lastIndex - firstIndex, (at) => isStored(firstIndex + at));
  return { ...known, storedIndex: firstIndex + count - 1 };
}
