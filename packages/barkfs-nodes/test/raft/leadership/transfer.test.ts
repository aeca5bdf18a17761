import { describe, expect, it } from 'vitest';
import { NOBODY } from '../../../src/index.ts';
import { accepted, appendEntries, entry, RaftNode } from '../raft-node.ts';

const request = (sequence: number) =>
  ({
    type: 'client-request',
    session: 1,
    sequence,
    command: { f: 'put', key: 0, value: sequence, session: 1, sequence },
  }) as const;

/** Returns the leader of term 1. Its only entry, a no-op, has been replicated to node 1. */
function leader(): RaftNode {
  const node = new RaftNode();
  node.lead();
  node.endSync();
  node.receive(1, accepted(1, 0, 1));
  node.host.sent = [];
  return node;
}

const transfer = (target: number) => ({ type: 'transfer-leadership', target }) as const;

describe('a leader that gets a transfer request (dissertation 3.10)', () => {
  it('asks an up-to-date target to start an election immediately', () => {
    const node = leader();
    node.receive(6, transfer(1));
    expect(node.sentTo(1, 'timeout-now')).toEqual([{ type: 'timeout-now', term: 1, lastLogIndex: 1 }]);
  });

  it('first sends the missing entries to the target', () => {
    const node = leader();
    node.receive(6, transfer(2));
    expect(node.sentTo(2, 'timeout-now')).toEqual([]);
    node.receive(2, accepted(1, 0, 0));
    expect(node.sentTo(2, 'timeout-now')).toEqual([]);
    node.receive(2, accepted(1, 0, 1));
    expect(node.sentTo(2, 'timeout-now')).toHaveLength(1);
  });

  it('ignores client requests during a transfer, and accepts them again after an election timeout', () => {
    const node = leader();
    node.receive(6, transfer(2));
    node.receive(6, request(1));
    expect(node.state.log).toHaveLength(1);
    node.host.monotonicMicros += node.options.electionTimeoutMaxMicros;
    node.fire('heartbeat');
    expect(node.state.transferTarget).toBe(NOBODY);
    node.receive(6, request(1));
    expect(node.state.log).toHaveLength(2);
  });

  it.each([0, -1, 5, 9])('refuses to transfer leadership to node %i', (target) => {
    const node = leader();
    node.receive(6, transfer(target));
    expect(node.state.transferTarget).toBe(NOBODY);
  });

  it('carries out one transfer at a time', () => {
    const node = leader();
    node.receive(6, transfer(2));
    node.receive(6, transfer(1));
    expect(node.state.transferTarget).toBe(2);
    expect(node.sentTo(1, 'timeout-now')).toEqual([]);
  });
});

describe('a follower that receives `timeout-now` (dissertation 3.10)', () => {
  const timeoutNow = (term: number, lastLogIndex: number) => ({ type: 'timeout-now', term, lastLogIndex }) as const;
  const follower = (): RaftNode => {
    const node = new RaftNode([], { preVote: true, checkQuorum: true });
    node.receive(3, appendEntries(2, 0, 0, [entry(2), entry(2)]));
    node.endSync();
    node.host.sent = [];
    return node;
  };

  it('starts an election immediately, without a pre-vote', () => {
    const node = follower();
    node.receive(3, timeoutNow(2, 2));
    expect(node.state).toMatchObject({ role: 'candidate', currentTerm: 3 });
    node.endSync();
    expect(node.sentTo(1, 'request-vote')).toMatchObject([{ term: 3, transfer: true }]);
  });

  it('uses pre-votes again if that election fails', () => {
    const node = follower();
    node.receive(3, timeoutNow(2, 2));
    node.fire('election-timeout');
    expect(node.state.role).toBe('pre-candidate');
  });

  it.each([
    ['from an earlier term', 1, 2],
    ['from a later term', 3, 2],
    ['from a leader with a longer log', 2, 3],
  ])('ignores a request %s', (_what, term, lastLogIndex) => {
    const node = follower();
    node.receive(3, timeoutNow(term, lastLogIndex));
    expect(node.state).toMatchObject({ role: 'follower', currentTerm: 2 });
  });
});
