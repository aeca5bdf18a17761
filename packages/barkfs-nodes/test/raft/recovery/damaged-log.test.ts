import { describe, expect, it } from 'vitest';
import { makeRaftProgram } from '../../../src/index.ts';
import { accepted, appendEntries, entry, RaftNode } from '../raft-node.ts';

const requestVote = (term: number, lastLogIndex: number, lastLogTerm: number) =>
  ({ type: 'request-vote', term, lastLogIndex, lastLogTerm, transfer: false }) as const;

/** Corrupts log records and restarts the node. */
function restartDamaged(node: RaftNode, ...indices: number[]): RaftNode {
  return restartUnreadable(node, 'ECORRUPT', indices);
}

function restartUnreadable(node: RaftNode, code: 'ECORRUPT' | 'ETORN', indices: readonly number[]): RaftNode {
  node.endSync();
  for (const index of indices) node.host.disk.damageRecord('raft/log', index, code);
  node.restart();
  return node;
}

describe('booting from a damaged log (PAR, FAST 2018)', () => {
  it('drops torn records at the end of the log and can still vote', () => {
    const node = restartUnreadable(new RaftNode([1, 1, 1, 1]), 'ETORN', [3, 4]);
    expect(node.terms).toEqual([1, 1]);
    expect(node.host.disk.log('raft/log').lastIndex).toBe(2);
    expect(node.state.repairIndex).toBe(0);
    node.receive(1, requestVote(2, 4, 1));
    node.endSync();
    expect(node.sentTo(1, 'vote')).toMatchObject([{ granted: true }]);
  });

  it('does not vote or start an election if a record in the middle is corrupt', () => {
    const node = restartDamaged(new RaftNode([1, 1, 1, 1]), 2);
    expect(node.terms).toEqual([1]);
    expect(node.state.repairIndex).toBe(4);
    node.receive(1, requestVote(2, 9, 1));
    node.fire('election-timeout');
    node.endSync();
    expect(node.host.sent).toEqual([]);
    expect(node.state.role).toBe('follower');
  });

  it('enters repair mode if the last record is corrupt', () => {
    const node = restartDamaged(new RaftNode([1, 1, 1, 1]), 4);
    expect(node.terms).toEqual([1, 1, 1]);
    expect(node.state.repairIndex).toBe(4);
  });

  it('repairs only up to the last complete record when later records are torn', () => {
    const node = new RaftNode([1, 1, 1, 1]);
    node.host.disk.damageRecord('raft/log', 4, 'ETORN');
    expect(restartDamaged(node, 2).state.repairIndex).toBe(3);
  });

  it('enters repair mode if a torn record is followed by complete records', () => {
    const node = restartUnreadable(new RaftNode([1, 1, 1, 1]), 'ETORN', [2]);
    expect([node.terms, node.state.repairIndex]).toEqual([[1], 4]);
  });

  it('stays in repair mode after another restart', () => {
    const node = restartDamaged(new RaftNode([1, 1, 1, 1]), 2);
    node.endSync();
    node.restart();
    expect(node.state.repairIndex).toBe(4);
  });

  it('votes again once it has committed the entries that it lost', () => {
    const node = restartDamaged(new RaftNode([1, 1, 1, 1]), 2);
    node.receive(1, appendEntries(2, 1, 1, [entry(1), entry(1), entry(1)], 3));
    expect(node.state.repairIndex).toBe(4);
    node.receive(1, appendEntries(2, 4, 1, [entry(2)], 4));
    expect(node.state.repairIndex).toBe(0);
    node.receive(2, requestVote(3, 5, 2));
    node.endSync();
    expect(node.sentTo(2, 'vote')).toMatchObject([{ granted: true }]);
    node.restart();
    expect(node.state.repairIndex).toBe(0);
  });

  it('votes again once an entry from a later term is committed, even if its own log was longer', () => {
    const node = restartDamaged(new RaftNode([1, 1, 1, 1]), 4);
    node.receive(1, appendEntries(2, 1, 1, [entry(2)], 1));
    expect(node.state.repairIndex).toBe(4);
    node.receive(1, appendEntries(2, 2, 2, [], 2));
    expect(node.state.repairIndex).toBe(0);
    node.receive(2, requestVote(3, 2, 2));
    node.endSync();
    expect(node.sentTo(2, 'vote')).toMatchObject([{ granted: true }]);
  });

  it('still waits for the later term if earlier entries are damaged afterwards', () => {
    const node = restartDamaged(new RaftNode([1, 1, 1, 1]), 4);
    node.receive(1, appendEntries(2, 3, 1, [entry(2), entry(2)], 3));
    restartDamaged(node, 4);
    expect(node.state).toMatchObject({ repairIndex: 5, repairTerm: 2 });
    node.receive(1, appendEntries(2, 3, 1, [entry(2)], 4));
    expect(node.state.repairIndex).toBe(5);
    node.receive(1, appendEntries(3, 4, 2, [entry(3)], 5));
    expect(node.state.repairIndex).toBe(0);
  });

  it('assumes that an unreadable last entry was from its current term', () => {
    const node = new RaftNode([1, 1, 1]);
    node.receive(1, requestVote(3, 0, 0));
    expect(restartDamaged(node, 3).state).toMatchObject({ repairIndex: 3, repairTerm: 3 });
    node.receive(1, requestVote(4, 0, 0));
    expect(restartDamaged(new RaftNode([1, 1, 1]), 2).state).toMatchObject({ repairIndex: 3, repairTerm: 1 });
  });

  it('votes immediately if its snapshot covers all damaged entries', () => {
    const node = new RaftNode([], { snapshotAfterEntries: 4, trailingEntries: 3 });
    node.receive(
      1,
      appendEntries(
        1,
        0,
        0,
        [1, 2, 3, 4].map((sequence) => entry(1, sequence)),
        4,
      ),
    );
    node.receive(1, appendEntries(1, 4, 1, [], 4));
    restartDamaged(node, 3);
    expect(node.state).toMatchObject({ baseIndex: 4, lastApplied: 4, repairIndex: 0 });
  });

  it('reports lost entries to a leader that relies on them, and rejects other mismatches as usual', () => {
    const node = restartDamaged(new RaftNode([1, 1, 1, 1]), 3);
    node.receive(1, appendEntries(1, 4, 1, [], 0));
    node.endSync();
    expect(node.sentTo(1, 'entries-lost')).toEqual([
      { type: 'entries-lost', term: 1, lastLogIndex: 2, memberSession: 0 },
    ]);
    node.receive(1, appendEntries(2, 2, 2, [], 0));
    node.endSync();
    expect([node.sentTo(1, 'append-reply'), node.sentTo(1, 'entries-lost')]).toMatchObject([
      [{ success: false, conflictTerm: 1 }],
      [],
    ]);
  });

  it('rejects a mismatch as usual if its log is intact', () => {
    const node = new RaftNode([1, 1]);
    node.receive(1, appendEntries(1, 4, 1, [], 0));
    node.endSync();
    expect([node.sentTo(1, 'append-reply'), node.sentTo(1, 'entries-lost')]).toMatchObject([[{ success: false }], []]);
  });

  it('continues from its snapshot if an entry covered by the snapshot is corrupt', () => {
    const node = new RaftNode([], { snapshotAfterEntries: 4, trailingEntries: 3 });
    const entries = [1, 2, 3, 4, 5, 6].map((sequence) => entry(1, sequence));
    node.receive(1, appendEntries(1, 0, 0, entries, 3));
    node.receive(1, appendEntries(1, 6, 1, [], 4));
    restartDamaged(node, 3);
    expect(node.state).toMatchObject({ baseIndex: 4, baseTerm: 1, lastApplied: 4, repairIndex: 6, log: [] });
    node.receive(1, appendEntries(1, 4, 1, [entry(1, 5), entry(1, 6)], 6));
    expect(node.state).toMatchObject({ repairIndex: 0, machine: { values: [6] } });
    node.endSync();
    node.restart();
    expect(node.terms).toEqual([1, 1]);
  });
});

describe('a leader whose follower reports lost entries', () => {
  /** Leader of term 2 with four entries. Node 1 has acknowledged all of them. */
  const leader = (): RaftNode => {
    const node = new RaftNode([1, 1, 1]);
    node.lead();
    node.endSync();
    node.receive(1, accepted(2, 3, 4));
    node.host.sent = [];
    return node;
  };
  const loss = (lastLogIndex: number, term = 2) =>
    ({ type: 'entries-lost', term, lastLogIndex, memberSession: 0 }) as const;

  it('resets the match index and probes from the end of the follower log', () => {
    const node = leader();
    expect([node.state.matchIndex[1], node.state.nextIndex[1]]).toEqual([4, 5]);
    node.receive(1, loss(2));
    expect([node.state.matchIndex[1], node.state.nextIndex[1], node.state.mode[1]]).toEqual([0, 3, 'probe']);
    expect(node.sentTo(1, 'append-entries')).toMatchObject([{ prevLogIndex: 2, entries: [] }]);
    node.receive(1, accepted(2, 2, 2));
    expect(node.sentTo(1, 'append-entries')[0]).toMatchObject({ prevLogIndex: 2, entries: [entry(1), entry(2)] });
  });

  it('ignores a duplicate report', () => {
    const node = leader();
    node.receive(1, loss(2));
    node.receive(1, loss(2));
    expect(node.sentTo(1, 'append-entries')).toHaveLength(1);
  });

  it('ignores a report from an earlier term, and steps down on one from a later term', () => {
    const node = leader();
    node.receive(1, loss(2, 1));
    expect(node.state.matchIndex[1]).toBe(4);
    node.receive(1, loss(2, 3));
    expect([node.state.role, node.state.currentTerm]).toEqual(['follower', 3]);
  });
});

describe('booting from a disk that may reorder writes', () => {
  /** Restarts a node with six log entries, the second of which is corrupt. */
  const restarted = (): RaftNode =>
    restartDamaged(new RaftNode([1, 1, 1, 1, 1, 1], { awaitsDurableSnapshots: true }), 2);

  it('truncates the log and accepts entries only after the repair state is durable', () => {
    const node = restarted();
    expect([node.terms, node.host.disk.log('raft/log').lastIndex]).toEqual([[1], 6]);
    node.receive(1, appendEntries(2, 1, 1, [entry(1)], 0));
    expect([node.state.currentTerm, node.terms, node.state.leader]).toEqual([2, [1], 1]);
    node.endSync();
    expect(node.host.disk.log('raft/log').lastIndex).toBe(1);
    node.receive(1, appendEntries(2, 1, 1, [entry(1)], 0));
    expect([node.terms, node.host.disk.log('raft/log').lastIndex]).toEqual([[1, 1], 2]);
  });

  it('keeps the log that a snapshot replaces until the snapshot is durable', () => {
    const node = new RaftNode([1, 1], { awaitsDurableSnapshots: true });
    const configuration = { index: 0, configuration: node.state.configuration };
    const snapshot = { lastIndex: 9, lastTerm: 1, configuration, sessions: [], machine: { values: [7] } };
    node.receive(1, { type: 'install-snapshot', term: 1, snapshot, memberSession: 0 });
    // Kill the process before the snapshot is durable. It is still in the page cache.
    node.restart();
    expect([node.state.baseIndex, node.state.log, node.host.disk.log('raft/log').lastIndex]).toEqual([9, [], 2]);
    node.endSync();
    expect([node.host.disk.log('raft/log').firstIndex, node.host.disk.log('raft/log').lastIndex]).toEqual([10, 9]);
    node.receive(1, appendEntries(1, 9, 1, [entry(1)], 9));
    expect(node.host.disk.log('raft/log').get(10)).toEqual(entry(1));
  });
});

describe('a node with data that may not be on disk', () => {
  it('rewrites what it read at boot, and replies only once that is durable (fsyncgate)', () => {
    const node = new RaftNode([1, 1]);
    node.endSync();
    const program = makeRaftProgram();
    const state = program.start(node.host, node.options);
    expect(node.host.disk.isClean).toBe(false);
    program.onMessage(state, appendEntries(1, 2, 1, [], 0), 1, node.host);
    expect(node.sentTo(1, 'append-reply')).toEqual([]);
    node.endSync();
    expect(node.sentTo(1, 'append-reply')).toMatchObject([{ success: true, matchIndex: 2 }]);
  });

  it('stops if an append would leave a gap in the log on disk', () => {
    const node = new RaftNode([1, 1, 1]);
    node.host.disk.log('raft/log').truncateFrom(3);
    expect(() => node.receive(1, appendEntries(1, 3, 1, [entry(1)], 0))).toThrow(
      'EIO on write of entry 4 does not follow the last entry on disk, 2',
    );
  });
});
