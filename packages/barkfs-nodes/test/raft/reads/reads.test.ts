import { describe, expect, it, vi } from 'vitest';
import type { RaftOptions } from '../../../src/index.ts';
import { correctRaftRules, DEFAULT_RAFT_OPTIONS } from '../../../src/index.ts';
import { accepted, appendEntries, entry, RaftNode } from '../raft-node.ts';

const CLIENT = 6;
const read = (sequence: number) =>
  ({ type: 'read-request', session: 1, sequence, command: { f: 'get', key: 0, session: 1, sequence } }) as const;
const confirm = (term: number, round: number) => ({ type: 'read-round-reply', term, round }) as const;

/** Returns the leader of term 2, which has committed a put of 7 in its own term. */
function leader(options: Partial<RaftOptions> = {}, ownCommit = true): RaftNode {
  const node = new RaftNode([], options);
  node.receive(3, appendEntries(1, 0, 0, [entry(1, 7)], 1));
  node.endSync();
  node.lead();
  node.endSync();
  if (ownCommit) for (const peer of [1, 2]) node.receive(peer, accepted(2, 1, 2));
  node.host.sent = [];
  return node;
}

const answers = (node: RaftNode) =>
  node.sentTo(CLIENT, 'client-reply').map(({ sequence, result }) => [sequence, result]);

describe('ReadIndex (dissertation 6.4)', () => {
  it('replies once a majority has confirmed a round that started after the read', () => {
    const node = leader();
    node.receive(CLIENT, read(1));
    expect(node.sentTo(4, 'read-round')).toEqual([{ type: 'read-round', term: 2, round: 1 }]);
    node.receive(1, confirm(2, 1));
    expect(answers(node)).toEqual([]);
    node.receive(1, confirm(2, 1));
    expect(answers(node)).toEqual([]);
    node.receive(2, confirm(2, 1));
    expect(answers(node)).toEqual([[1, 7]]);
  });

  it("ignores a delayed duplicate of a client's earlier read", () => {
    const node = leader();
    for (const sequence of [1, 2, 1]) node.receive(CLIENT, read(sequence));
    for (const round of [1, 2]) for (const peer of [1, 2]) node.receive(peer, confirm(2, round));
    expect(answers(node)).toEqual([[2, 7]]);
  });

  it('does not serve reads until it has committed an entry in its own term', () => {
    const node = leader({}, false);
    node.receive(CLIENT, read(1));
    expect(node.host.sent).toEqual([]);
  });

  it('does not count replies to an earlier round, and serves all reads that arrived during it together', () => {
    const node = leader();
    node.receive(CLIENT, read(1));
    node.receive(7, read(1));
    node.receive(8, read(1));
    expect(node.sentTo(1, 'read-round')).toHaveLength(1);
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 1));
    expect(answers(node)).toEqual([[1, 7]]);
    expect(node.sentTo(7, 'client-reply')).toEqual([]);
    expect(node.sentTo(1, 'read-round')).toMatchObject([{ round: 2 }]);
    for (const peer of [3, 4]) node.receive(peer, confirm(2, 1));
    expect(node.sentTo(7, 'client-reply')).toEqual([]);
    for (const peer of [3, 4]) node.receive(peer, confirm(2, 2));
    expect([...node.sentTo(7, 'client-reply'), ...node.sentTo(8, 'client-reply')]).toHaveLength(2);
  });

  it('starts another round with each heartbeat', () => {
    const node = leader();
    node.receive(CLIENT, read(1));
    node.fire('heartbeat');
    expect(node.sentTo(1, 'read-round').map(({ round }) => round)).toEqual([1, 2]);
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 2));
    expect(answers(node)).toEqual([[1, 7]]);
    node.fire('heartbeat');
    expect(node.sentTo(1, 'read-round')).toEqual([]);
  });

  it('keeps a retried read in its original round, and replies to the node that sent the retry', () => {
    const node = leader({ followerReads: true });
    node.receive(CLIENT, read(1));
    node.fire('heartbeat');
    node.receive(3, { type: 'read-index-request', client: CLIENT, session: 1, sequence: 1 });
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 1));
    expect(answers(node)).toEqual([]);
    expect(node.sentTo(3, 'read-index-reply')).toMatchObject([{ client: CLIENT, sequence: 1, index: 2 }]);
    expect(node.state.pendingReads).toEqual([]);
  });

  it("requires a new round for a client's next read, even if the previous one is unconfirmed", () => {
    const node = leader();
    node.receive(CLIENT, read(1));
    node.receive(CLIENT, read(2));
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 1));
    expect(answers(node)).toEqual([]);
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 2));
    expect(answers(node)).toEqual([[2, 7]]);
  });

  it('steps down when a reply has a later term, and drops the read', () => {
    const node = leader();
    node.receive(CLIENT, read(1));
    node.receive(1, confirm(5, 1));
    expect(node.state).toMatchObject({ role: 'follower', currentTerm: 5, pendingReads: [] });
  });

  it('refuses a read if it is not the leader and follower reads are off', () => {
    const node = new RaftNode();
    node.receive(3, appendEntries(1, 0, 0));
    node.receive(CLIENT, read(1));
    expect(node.sentTo(CLIENT, 'not-leader')).toMatchObject([{ sequence: 1, leader: 3 }]);
  });

  it('confirms rounds and resets its election timer only for the current leader', () => {
    const node = new RaftNode([3]);
    const reset = vi.spyOn(node.host, 'resetTimer');
    node.receive(1, { type: 'read-round', term: 2, round: 9 });
    expect(reset).not.toHaveBeenCalled();
    node.receive(2, { type: 'read-round', term: 3, round: 4 });
    expect(reset).toHaveBeenCalledOnce();
    expect(node.sentTo(1, 'read-round-reply')).toEqual([confirm(3, 0)]);
    expect(node.sentTo(2, 'read-round-reply')).toEqual([confirm(3, 4)]);
    expect(node.state.leader).toBe(2);
  });

  it('serves reads by itself in a single-node cluster', () => {
    const node = new RaftNode([], { clusterSize: 1 });
    node.fire('election-timeout');
    node.endSync();
    node.endSync();
    node.receive(CLIENT, read(1));
    expect(answers(node)).toEqual([[1, null]]);
  });
});

describe('follower reads (dissertation 6.4)', () => {
  const asked = { type: 'read-index-request', client: CLIENT, session: 1, sequence: 1 } as const;
  const indexReply = (index: number, sequence = 1) =>
    ({ ...asked, type: 'read-index-reply', sequence, index }) as const;
  const follower = (): RaftNode => {
    const node = new RaftNode([], { followerReads: true });
    node.receive(3, appendEntries(1, 0, 0, [entry(1, 7), entry(1, 8)], 1));
    node.receive(CLIENT, read(1));
    return node;
  };

  it('request a read index from the leader, and wait until the entries up to it are applied', () => {
    const node = follower();
    expect(node.sentTo(3, 'read-index-request')).toEqual([asked]);
    node.receive(3, indexReply(2));
    expect(answers(node)).toEqual([]);
    node.receive(3, appendEntries(1, 2, 1, [], 2));
    expect(answers(node)).toEqual([[1, 8]]);
    expect(node.state.awaitedReads).toEqual([]);
  });

  it('keep the read index when the client retries', () => {
    const node = follower();
    node.receive(3, indexReply(2));
    node.receive(CLIENT, read(1));
    expect(node.sentTo(3, 'read-index-request')).toEqual([asked]);
    node.receive(3, appendEntries(1, 2, 1, [], 2));
    expect(answers(node)).toEqual([[1, 8]]);
  });

  it('ignore a read index meant for a different read', () => {
    const node = follower();
    node.receive(CLIENT, read(2));
    node.receive(3, indexReply(1, 1));
    expect(answers(node)).toEqual([]);
    node.receive(3, indexReply(1, 2));
    expect(answers(node)).toEqual([[2, 7]]);
  });

  it('get a read index once the leader is confirmed', () => {
    const node = leader();
    node.receive(3, asked);
    expect(node.sentTo(3, 'read-index-reply')).toEqual([]);
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 1));
    expect(node.sentTo(3, 'read-index-reply')).toEqual([indexReply(2)]);
  });
});

describe('lease reads (dissertation 6.4.1)', () => {
  const LEASE = { checkQuorum: true, readMode: 'lease', clockDriftBoundPpm: 500_000 } as const;
  const length = correctRaftRules.leaseMicros({ ...DEFAULT_RAFT_OPTIONS, ...LEASE });

  /** Returns a leader with a lease from a round that started at 1,000. */
  function leaseHolder(): RaftNode {
    const node = leader(LEASE);
    node.host.monotonicMicros = 1_000;
    node.fire('heartbeat');
    node.host.monotonicMicros = 5_000;
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 1));
    node.host.sent = [];
    return node;
  }

  it('have leases shorter than the minimum election timeout, to allow for clock drift', () => {
    expect(length * 1.5).toBeLessThan(DEFAULT_RAFT_OPTIONS.electionTimeoutMinMicros);
    expect((length + 1) * 1.5).toBeGreaterThanOrEqual(DEFAULT_RAFT_OPTIONS.electionTimeoutMinMicros - 1);
  });

  it('are served without a round during the lease, which counts from the start of its round', () => {
    const node = leaseHolder();
    node.host.monotonicMicros = 1_000 + length - 1;
    node.receive(CLIENT, read(1));
    expect(answers(node)).toEqual([[1, 7]]);
    node.host.monotonicMicros += 1;
    node.receive(CLIENT, read(2));
    expect(answers(node)).toEqual([]);
    expect(node.sentTo(1, 'read-round')).toHaveLength(1);
  });

  it('are disabled for the rest of the term once a leadership transfer starts, even if it fails', () => {
    const node = leaseHolder();
    node.receive(8, { type: 'transfer-leadership', target: 4 });
    node.receive(CLIENT, read(1));
    expect(answers(node)).toEqual([]);
    node.host.monotonicMicros += node.options.electionTimeoutMaxMicros - 1;
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 2));
    node.fire('heartbeat');
    for (const peer of [1, 2]) node.receive(peer, confirm(2, 3));
    expect(answers(node)).toEqual([[1, 7]]);
    node.receive(CLIENT, read(2));
    expect(answers(node)).toEqual([]);
  });

  it('need a new lease in each term', () => {
    const node = leaseHolder();
    node.receive(1, confirm(5, 1));
    node.lead();
    expect(node.state).toMatchObject({ currentTerm: 6, leaseUntilMicros: 0, leaseRound: 0 });
  });

  it('require CheckQuorum', () => {
    expect(() => new RaftNode([], { readMode: 'lease' })).toThrow(/checkQuorum/);
  });
});
