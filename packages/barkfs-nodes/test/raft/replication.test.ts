import { describe, expect, it } from 'vitest';
import { correctRaftRules } from '../../src/index.ts';
import { accepted, appendEntries, entry, RaftNode, refused } from './raft-node.ts';

describe('a follower (§5.3)', () => {
  it('rejects entries if it is missing the previous entry', () => {
    const node = new RaftNode([1, 1]);
    node.receive(1, appendEntries(2, 5, 1, [entry(2)]));
    node.endSync();
    expect(node.sentTo(1, 'append-reply')).toEqual([refused(2, 5, 0, 3)]);
    expect(node.terms).toEqual([1, 1]);
  });

  it("rejects entries if the previous entry's term differs, and reports where that term begins", () => {
    const node = new RaftNode([1, 2, 2, 2]);
    node.receive(1, appendEntries(3, 4, 3, [entry(3)]));
    node.endSync();
    expect(node.sentTo(1, 'append-reply')).toEqual([refused(3, 4, 2, 2)]);
  });

  it('rejects a leader from an earlier term and replies with its own term', () => {
    const node = new RaftNode([3]);
    node.receive(1, appendEntries(2, 1, 3, [entry(2)]));
    expect(node.sentTo(1, 'append-reply')).toMatchObject([{ term: 3, success: false }]);
    expect(node.state.leader).toBe(-1);
  });

  it('truncates its log at the first conflicting entry', () => {
    const node = new RaftNode([1, 1, 1, 1]);
    node.receive(1, appendEntries(2, 1, 1, [entry(1), entry(2)]));
    expect(node.terms).toEqual([1, 1, 2]);
    expect(node.host.disk.log('raft/log').lastIndex).toBe(3);
  });

  it('does not truncate its log when a delayed message carries fewer entries', () => {
    const node = new RaftNode([1, 1, 1, 1]);
    node.receive(1, appendEntries(1, 1, 1, [entry(1)]));
    node.receive(1, appendEntries(1, 1, 1));
    expect(node.terms).toEqual([1, 1, 1, 1]);
  });

  it('acknowledges only the entries that the message covers', () => {
    const node = new RaftNode([1, 1, 1, 1]);
    node.receive(1, appendEntries(2, 1, 1, [entry(1)]));
    node.endSync();
    expect(node.sentTo(1, 'append-reply')).toEqual([accepted(2, 1, 2)]);
  });

  it('acknowledges entries only once they are durable', () => {
    const node = new RaftNode();
    node.receive(1, appendEntries(1, 0, 0, [entry(1)]));
    expect(node.host.sent).toEqual([]);
    node.endSync();
    expect(node.sentTo(1, 'append-reply')).toEqual([accepted(1, 0, 1)]);
  });

  it("commits up to the leader's commit index, but only entries that the message covers", () => {
    const node = new RaftNode([1, 1, 1, 1]);
    node.receive(1, appendEntries(1, 2, 1, [], 4));
    expect(node.state.commitIndex).toBe(2);
    node.receive(1, appendEntries(1, 1, 1, [], 1));
    expect(node.state.commitIndex).toBe(2);
  });

  it('accepts a message that starts in the compacted part of its log', () => {
    const node = new RaftNode([], { snapshotAfterEntries: 3, trailingEntries: 0 });
    node.receive(1, appendEntries(1, 0, 0, [entry(1), entry(1), entry(1)], 2));
    node.receive(1, appendEntries(1, 3, 1, [], 3));
    expect(node.state.baseIndex).toBe(2);
    node.receive(1, appendEntries(1, 0, 0, [entry(1), entry(1), entry(1), entry(1)], 3));
    expect(node.state.baseIndex + node.state.log.length).toBe(4);
  });
});

describe('a leader (§5.3)', () => {
  it('probes with one empty message until the logs match, then pipelines entries', () => {
    const node = new RaftNode();
    node.lead();
    expect(node.sentTo(1, 'append-entries')).toMatchObject([{ prevLogIndex: 0, entries: [] }]);
    request(node, 1);
    expect(node.sentTo(1, 'append-entries')).toEqual([]);
    node.receive(1, accepted(1, 0, 0));
    expect(node.sentTo(1, 'append-entries')).toMatchObject([
      { prevLogIndex: 0, entries: [{ term: 1 }, { sequence: 1 }] },
    ]);
    request(node, 2);
    request(node, 3);
    expect(node.sentTo(1, 'append-entries').map((message) => message.prevLogIndex)).toEqual([2, 3]);
  });

  it('stops sending entries when the window is full', () => {
    const node = new RaftNode([], { maxInflightEntries: 2 });
    node.lead();
    node.receive(1, accepted(1, 0, 1));
    node.host.sent = [];
    for (let sequence = 1; sequence <= 5; sequence += 1) request(node, sequence);
    expect(node.sentTo(1, 'append-entries').map((message) => message.prevLogIndex)).toEqual([1, 2]);
    node.receive(1, accepted(1, 1, 2));
    expect(node.sentTo(1, 'append-entries').map((message) => message.prevLogIndex)).toEqual([3]);
  });

  it('splits entries into several messages', () => {
    const node = new RaftNode([1, 1, 1, 1, 1], { maxEntriesPerMessage: 2 });
    node.lead();
    node.receive(1, refused(2, 5, 0, 1));
    node.host.sent = [];
    node.receive(1, accepted(2, 0, 0));
    expect(node.sentTo(1, 'append-entries').map((message) => message.entries.length)).toEqual([2, 2, 2]);
  });

  it('sends entries again if no ack arrives between two heartbeats', () => {
    const node = new RaftNode();
    node.lead();
    node.receive(1, accepted(1, 0, 1));
    node.fire('heartbeat');
    request(node, 1);
    node.fire('heartbeat');
    node.host.sent = [];
    node.receive(1, accepted(1, 1, 1));
    expect(node.sentTo(1, 'append-entries')).toMatchObject([{ prevLogIndex: 1, entries: [{ sequence: 1 }] }]);
    expect(node.host.reached).toContain('raft/pipeline-resent');
  });

  it('skips a whole conflicting term after a refusal (fast backtracking)', () => {
    const node = new RaftNode([1, 4, 4, 5, 5]);
    node.lead();
    node.host.sent = [];
    node.receive(1, refused(6, 5, 3, 2));
    expect(node.sentTo(1, 'append-entries')).toMatchObject([{ prevLogIndex: 1, prevLogTerm: 1 }]);
  });

  it('resumes after its own last entry from the conflicting term', () => {
    const { state } = leading([1, 4, 4, 5, 5]);
    expect(correctRaftRules.nextIndexAfterRefusal(state, 1, refused(6, 5, 4, 2))).toBe(4);
  });

  it('uses the hint in a refusal only to choose the next probe', () => {
    const node = leading([1, 1, 1]);
    node.receive(1, refused(2, 3, 0, 2));
    expect(node.state.matchIndex[1]).toBe(0);
    expect(node.state.nextIndex[1]).toBe(2);
  });

  it('probes an earlier entry after each refusal, but none that is known to match', () => {
    const { state } = leading([1, 1, 1, 1]);
    expect(correctRaftRules.nextIndexAfterRefusal(state, 1, refused(2, 3, 0, 9))).toBe(3);
    state.matchIndex[1] = 2;
    expect(correctRaftRules.nextIndexAfterRefusal(state, 1, refused(2, 4, 0, 1))).toBe(3);
  });

  it('ignores a rejection if the entry is known to match or is not the last one probed', () => {
    const { state } = leading([1, 1, 1, 1]);
    expect(correctRaftRules.isStaleRefusal(state, 1, refused(2, 4, 0, 1))).toBe(false);
    expect(correctRaftRules.isStaleRefusal(state, 1, refused(2, 3, 0, 1))).toBe(true);
    state.matchIndex[1] = 4;
    expect(correctRaftRules.isStaleRefusal(state, 1, refused(2, 4, 0, 1))).toBe(true);
  });

  it('never lowers a match index', () => {
    const node = leading([1, 1]);
    node.receive(1, accepted(2, 2, 3));
    node.receive(1, accepted(2, 1, 2));
    expect(node.state.matchIndex[1]).toBe(3);
  });

  it('ignores replies from an earlier term', () => {
    const node = leading([1, 1]);
    node.receive(1, accepted(1, 2, 3));
    expect(node.state.matchIndex[1]).toBe(0);
  });
});

function leading(terms: number[]): RaftNode {
  const node = new RaftNode(terms);
  node.lead();
  return node;
}

function request(node: RaftNode, sequence: number): void {
  const { session, command } = entry(1, sequence);
  node.receive(5, { type: 'client-request', session, sequence, command });
}

/** Returns a leader with five entries that node 1 does not have. */
function leadingWithWindow(maxInflightMessages: number): RaftNode {
  const node = new RaftNode([1, 1, 1, 1], { maxInflightMessages, maxEntriesPerMessage: 1 });
  node.lead();
  node.host.sent = [];
  return node;
}

const sentBefore = (node: RaftNode): number[] =>
  node.sentTo(1, 'append-entries').map(({ prevLogIndex }) => prevLogIndex);

describe('the limit on unacknowledged messages (`Inflights` in etcd)', () => {
  it('is off if it is 0', () => {
    const node = leadingWithWindow(0);
    node.receive(1, accepted(2, 0, 0));
    expect(sentBefore(node)).toEqual([0, 1, 2, 3, 4]);
    expect(node.state.inflight[1]).toEqual([]);
  });

  it('holds messages back until an ack arrives, which frees all earlier messages too', () => {
    const node = leadingWithWindow(2);
    node.receive(1, accepted(2, 0, 0));
    expect(sentBefore(node)).toEqual([0, 1]);
    node.receive(1, accepted(2, 1, 2));
    expect(sentBefore(node)).toEqual([2, 3]);
    node.receive(1, accepted(2, 0, 1));
    expect(sentBefore(node)).toEqual([]);
  });

  it('resets when the follower is probed', () => {
    const node = leadingWithWindow(2);
    node.receive(1, accepted(2, 0, 0));
    node.fire('heartbeat');
    node.fire('heartbeat');
    node.host.sent = [];
    node.receive(1, accepted(2, 0, 0));
    expect(sentBefore(node)).toEqual([0, 1]);
  });
});
