import { writeSealed } from '../../../src/raft/sealed-cell.ts';
import { describe, expect, it } from 'vitest';
import type { Snapshot } from '../../../src/index.ts';
import { votersOnly } from '../../../src/index.ts';
import { accepted, appendEntries, entry, RaftNode, refused } from '../raft-node.ts';

/** Five entries from client 5. The last one writes the value 5. */
const ENTRIES = [1, 2, 3, 4, 5].map((sequence) => entry(1, sequence));

const SNAPSHOT: Snapshot = {
  lastIndex: 5,
  lastTerm: 1,
  configuration: { index: 0, configuration: votersOnly([0, 1, 2, 3, 4]) },
  sessions: [{ session: 1, sequence: 5, result: null }],
  machine: { values: [5] },
};

const install = (term: number, snapshot = SNAPSHOT) =>
  ({ type: 'install-snapshot', term, snapshot, memberSession: 0 }) as const;

describe('log compaction (§7)', () => {
  it('takes a periodic snapshot that includes the sessions, and keeps the trailing entries', () => {
    const node = new RaftNode([], { snapshotAfterEntries: 5, trailingEntries: 2 });
    node.receive(1, appendEntries(1, 0, 0, ENTRIES, 4));
    expect(node.host.disk.cell('raft/snapshot').read()).toBeUndefined();
    node.receive(1, appendEntries(1, 5, 1, [], 5));
    expect(node.host.disk.cell('raft/snapshot').read()).toMatchObject(SNAPSHOT);
    expect(node.state).toMatchObject({ snapshotIndex: 5, baseIndex: 3, baseTerm: 1 });
    expect(node.terms).toEqual([1, 1]);
  });

  it('keeps every entry that the current event applied', () => {
    const node = new RaftNode([], { snapshotAfterEntries: 1, trailingEntries: 0 });
    node.receive(1, appendEntries(1, 0, 0, ENTRIES, 5));
    expect(node.state).toMatchObject({ lastApplied: 5, snapshotIndex: 5, baseIndex: 0 });
  });

  it('restarts from the snapshot and the entries after it', () => {
    const node = new RaftNode([], { snapshotAfterEntries: 4, trailingEntries: 1 });
    node.receive(1, appendEntries(1, 0, 0, ENTRIES, 3));
    node.receive(1, appendEntries(1, 5, 1, [], 4));
    node.endSync();
    node.restart();
    expect(node.state).toMatchObject({
      commitIndex: 4,
      lastApplied: 4,
      baseIndex: 3,
      baseTerm: 1,
      machine: { values: [4] },
    });
    expect(node.state.log.map(({ sequence }) => sequence)).toEqual([4, 5]);
    node.receive(1, appendEntries(1, 5, 1, [], 5));
    expect(node.state.machine).toEqual({ values: [5] });
  });

  it.each([
    ['ends before it', [1, 1, 1]],
    ['conflicts with its last entry', [1, 1, 1, 1, 2, 2]],
  ])('continues from a received snapshot after a crash that left a log which %s', (_which, terms) => {
    const node = new RaftNode(terms);
    writeSealed(node.host.disk, 'raft/snapshot', { ...SNAPSHOT, lastTerm: 3 });
    node.endSync();
    node.restart();
    expect(node.state).toMatchObject({ commitIndex: 5, lastApplied: 5, baseIndex: 5, baseTerm: 3, log: [] });
    const log = node.host.disk.log('raft/log');
    expect([log.firstIndex, log.lastIndex]).toEqual([6, 5]);
    node.receive(1, appendEntries(4, 5, 3, [entry(4, 6)], 6));
    expect(node.state.lastApplied).toBe(6);
  });

  it('sends a snapshot if the next entry is compacted, and repeats it after an election timeout', () => {
    const node = new RaftNode([], { snapshotAfterEntries: 5, trailingEntries: 0 });
    node.receive(1, appendEntries(1, 0, 0, ENTRIES, 4));
    node.receive(1, appendEntries(1, 5, 1, [], 5));
    node.lead();
    node.receive(3, refused(2, 5, 0, 1));
    expect(node.sentTo(3, 'install-snapshot')).toEqual([install(2)]);
    node.sentTo(3, 'append-entries');
    node.fire('heartbeat');
    // Until then, heartbeats have `prevLogIndex` 0.
    expect(node.sentTo(3, 'install-snapshot')).toEqual([]);
    expect(node.sentTo(3, 'append-entries')).toMatchObject([{ prevLogIndex: 0, prevLogTerm: 0, entries: [] }]);
    node.receive(3, accepted(2, 0, 0));
    node.host.monotonicMicros += node.options.electionTimeoutMaxMicros;
    node.fire('heartbeat');
    expect(node.sentTo(3, 'install-snapshot')).toHaveLength(1);
    node.receive(3, { type: 'snapshot-reply', term: 2, matchIndex: 5, memberSession: 0 });
    expect(node.sentTo(3, 'append-entries').at(-1)).toMatchObject({ prevLogIndex: 5, entries: [{ term: 2 }] });
  });

  it('does not send another snapshot for a duplicate reply', () => {
    const node = new RaftNode([], { snapshotAfterEntries: 5, trailingEntries: 0 });
    node.receive(1, appendEntries(1, 0, 0, ENTRIES, 4));
    node.lead();
    node.endSync();
    node.receive(3, accepted(2, 0, 2));
    for (const peer of [1, 2]) node.receive(peer, accepted(2, 5, 6));
    node.fire('heartbeat');
    node.fire('heartbeat');
    expect(node.sentTo(3, 'install-snapshot').map(({ snapshot }) => snapshot.lastIndex)).toEqual([6]);
    node.host.sent = [];
    for (let copy = 0; copy < 3; copy += 1) node.receive(3, accepted(2, 0, 2));
    for (let copy = 0; copy < 3; copy += 1)
      node.receive(3, { type: 'snapshot-reply', term: 2, matchIndex: 2, memberSession: 0 });
    expect(node.host.sent).toEqual([]);
    node.receive(3, { type: 'snapshot-reply', term: 2, matchIndex: 6, memberSession: 0 });
    expect(node.state.mode[3]).toBe('replicate');
  });
});

describe('installing a snapshot (figure 13)', () => {
  it('replaces a log that ends before the snapshot', () => {
    const node = new RaftNode([1, 1]);
    node.receive(1, install(2));
    expect(node.state).toMatchObject({
      log: [],
      baseIndex: 5,
      baseTerm: 1,
      commitIndex: 5,
      lastApplied: 5,
      machine: { values: [5] },
    });
    node.receive(1, appendEntries(2, 5, 1, [entry(2, 6)], 6));
    expect(node.state.machine).toEqual({ values: [6] });
    node.endSync();
    node.restart();
    expect(node.state).toMatchObject({ baseIndex: 5, lastApplied: 5, machine: { values: [5] } });
    expect(node.terms).toEqual([2]);
  });

  it('keeps the entries after the snapshot', () => {
    const node = new RaftNode([1, 1, 1, 1, 1, 1, 1]);
    node.receive(1, install(2));
    expect(node.state).toMatchObject({ baseIndex: 5, lastApplied: 5 });
    expect(node.terms).toEqual([1, 1]);
  });

  it("discards the log if it conflicts with the snapshot's last entry", () => {
    const node = new RaftNode([1, 1, 1, 1, 2, 2]);
    node.receive(1, install(3));
    expect(node.terms).toEqual([]);
  });

  it('ignores an older snapshot, but acknowledges it', () => {
    const node = new RaftNode();
    node.receive(1, appendEntries(1, 0, 0, [...ENTRIES, entry(1, 6)], 6));
    node.receive(1, install(1));
    expect(node.state).toMatchObject({ commitIndex: 6, machine: { values: [6] } });
    node.endSync();
    expect(node.sentTo(1, 'snapshot-reply')).toEqual([
      { type: 'snapshot-reply', term: 1, matchIndex: 5, memberSession: 0 },
    ]);
  });

  it('acknowledges a snapshot only when it is durable, and refuses one from an earlier term', () => {
    const node = new RaftNode([3]);
    node.receive(1, install(2));
    expect(node.sentTo(1, 'snapshot-reply')).toEqual([
      { type: 'snapshot-reply', term: 3, matchIndex: 0, memberSession: 0 },
    ]);
    node.receive(2, install(3));
    expect(node.host.sent).toEqual([]);
    node.endSync();
    expect(node.sentTo(2, 'snapshot-reply')).toMatchObject([{ matchIndex: 5 }]);
  });

  it('does not share state with the snapshot', () => {
    const node = new RaftNode();
    const snapshot: Snapshot = {
      ...SNAPSHOT,
      sessions: [{ session: 1, sequence: 5, result: null }],
      machine: { values: [5] },
    };
    node.receive(1, install(1, snapshot));
    node.receive(1, appendEntries(1, 5, 1, [entry(1, 6)], 6));
    expect(snapshot).toEqual(SNAPSHOT);
  });

  it('does not count a reply from before the follower was removed and added again', () => {
    const node = new RaftNode();
    node.lead();
    node.state.memberSession[1] = 4;
    node.receive(1, { type: 'snapshot-reply', term: 1, matchIndex: 0, memberSession: 0 });
    expect(node.state.contacts[1]).toBe(false);
    node.receive(1, { type: 'snapshot-reply', term: 1, matchIndex: 0, memberSession: 4 });
    expect(node.state.contacts[1]).toBe(true);
  });

  it('counts only the entries that a reply acknowledges', () => {
    const node = new RaftNode();
    node.lead();
    node.receive(1, accepted(1, 0, 1));
    node.receive(1, { type: 'snapshot-reply', term: 1, matchIndex: 0, memberSession: 0 });
    expect(node.state.matchIndex[1]).toBe(1);
  });
});

describe('with `awaitsDurableSnapshots` (§7)', () => {
  const options = { awaitsDurableSnapshots: true, snapshotAfterEntries: 4, trailingEntries: 0 };

  it('keeps the log until its own snapshot is durable', () => {
    const node = new RaftNode([], options);
    node.receive(1, appendEntries(1, 0, 0, ENTRIES, 3));
    node.receive(1, appendEntries(1, 5, 1, [], 5));
    expect(node.state).toMatchObject({ snapshotIndex: 5, durableSnapshotIndex: 0, baseIndex: 0 });
    node.endSync();
    expect(node.state).toMatchObject({ durableSnapshotIndex: 5, baseIndex: 5 });
  });

  it('installs and acknowledges a snapshot only once it is durable, even if it is received twice', () => {
    const node = new RaftNode([1, 1], options);
    node.receive(1, install(2));
    node.receive(1, install(2));
    expect(node.state).toMatchObject({ lastApplied: 0, baseIndex: 0 });
    node.endSync();
    expect(node.state).toMatchObject({ lastApplied: 5, baseIndex: 5, machine: { values: [5] } });
    node.endSync();
    expect(node.sentTo(1, 'snapshot-reply')).toMatchObject([{ term: 2, matchIndex: 5 }]);
  });

  it('does not let an older snapshot replace one that is being written', () => {
    const node = new RaftNode([1, 1], options);
    const earlier: Snapshot = {
      ...SNAPSHOT,
      lastIndex: 4,
      sessions: [{ session: 1, sequence: 4, result: null }],
      machine: { values: [4] },
    };
    for (const snapshot of [SNAPSHOT, earlier]) node.receive(1, install(2, snapshot));
    expect(node.host.disk.cell('raft/snapshot').read()).toMatchObject({ lastIndex: 5 });
    node.endSync();
    expect(node.state).toMatchObject({ lastApplied: 5, baseIndex: 5 });
    node.restart();
    expect(node.state).toMatchObject({ lastApplied: 5, baseIndex: 5 });
  });

  it('does not install a snapshot if its state is newer by the time the snapshot is durable', () => {
    const node = new RaftNode([1], options);
    node.receive(1, install(2));
    node.receive(1, appendEntries(2, 0, 0, [...ENTRIES, entry(2, 6)], 6));
    node.endSync();
    expect(node.state).toMatchObject({ lastApplied: 6, machine: { values: [6] } });
  });

  it.each([
    [true, 'pre-candidate'],
    [false, 'candidate'],
  ])('ends its candidacy when a snapshot makes it a learner (preVote %s)', (preVote, role) => {
    const node = new RaftNode([1, 1], { ...options, preVote });
    const configuration = { index: 3, configuration: { ...votersOnly([1, 2, 3]), learners: [0] } };
    node.receive(1, install(2, { ...SNAPSHOT, configuration }));
    node.fire('election-timeout');
    expect(node.state.role).toBe(role);
    node.endSync();
    expect(node.state).toMatchObject({ lastApplied: 5, role: 'follower' });
  });

  it('does not acknowledge a snapshot after it has moved to a later term', () => {
    const node = new RaftNode([1], options);
    node.receive(1, install(2));
    node.receive(2, appendEntries(3, 0, 0));
    node.endSync();
    node.endSync();
    expect(node.sentTo(1, 'snapshot-reply')).toEqual([]);
    expect(node.state.lastApplied).toBe(5);
  });
});
