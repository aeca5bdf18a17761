/** Clusters in common initial states. */
import { DEFAULT_RAFT_OPTIONS, NOBODY, type LogEntry, type RaftState } from '@barksim/barkfs-nodes/raft';
import { FakeCluster } from './fake-view.ts';

/** Returns five nodes with these options. Their disks store a high term, which bypasses the durability checks. */
export function withOptions(options: Partial<RaftState['options']> = {}): FakeCluster {
  const cluster = new FakeCluster();
  for (let node = 0; node < 5; node += 1) {
    Object.assign(cluster.states[node]!, { options: { ...DEFAULT_RAFT_OPTIONS, ...options } });
    cluster.disks[node]!.hardState = { currentTerm: 90, votedFor: NOBODY };
  }
  return cluster;
}

/** Returns a cluster in which node 0 is the leader of term 1 and nodes 0 to 2 have acknowledged its entries. */
export function replicated(...entries: LogEntry[]): FakeCluster {
  const cluster = new FakeCluster();
  cluster.elect(0, 1);
  for (const node of [0, 1, 2]) {
    if (node !== 0) cluster.touch(node, { currentTerm: 1, leader: 0 });
    cluster.append(node, entries);
  }
  for (const node of [1, 2]) cluster.send(node, 0, reply(1, entries.length));
  return cluster;
}

/** Like `replicated`, but the leader has also committed and applied the entries. */
export function committed(...entries: LogEntry[]): FakeCluster {
  const cluster = replicated(...entries);
  cluster.touch(0, { commitIndex: entries.length, lastApplied: entries.length, ...applied(entries) });
  return cluster;
}

/** Returns the state of the store after these entries. */
export function applied(entries: readonly LogEntry[]) {
  const last = entries.filter(({ client }) => client === 5).at(-1);
  if (last === undefined) return { machine: { values: [] }, sessions: [] };
  return { machine: { values: [last.sequence] }, sessions: [{ session: 1, sequence: last.sequence, result: null }] };
}

export const reply = (term: number, matchIndex: number) =>
  ({
    type: 'append-reply',
    term,
    success: true,
    prevLogIndex: 0,
    matchIndex,
    conflictTerm: 0,
    conflictIndex: 0,
  }) as const;
