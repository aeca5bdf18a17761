import { describe, expect, it } from 'vitest';
import { NOBODY } from '../../../src/index.ts';
import { appendEntries, RaftNode } from '../raft-node.ts';

const ask = (term: number, round = 1, lastLogIndex = 0, lastLogTerm = 0) =>
  ({ type: 'pre-vote-request', term, round, lastLogIndex, lastLogTerm }) as const;
const answer = (term: number, round: number, granted: boolean) => ({ type: 'pre-vote', term, round, granted }) as const;

/** Returns a node with PreVote that has waited for the minimum election timeout. */
function waiting(terms: readonly number[] = []): RaftNode {
  const node = new RaftNode(terms, { preVote: true });
  node.host.monotonicMicros = node.options.electionTimeoutMinMicros;
  return node;
}

describe('PreVote (dissertation 9.6)', () => {
  it('leaves the term, vote and disk unchanged after an election timeout', () => {
    const node = waiting([1, 2]);
    node.fire('election-timeout');
    expect(node.state).toMatchObject({ role: 'pre-candidate', currentTerm: 2, votedFor: NOBODY });
    expect(node.host.disk.isClean).toBe(true);
    for (const peer of [1, 2, 3, 4]) expect(node.sentTo(peer, 'pre-vote-request')).toEqual([ask(2, 1, 2, 2)]);
  });

  it('starts an election after a majority of pre-votes, and then needs real votes', () => {
    const node = waiting();
    node.fire('election-timeout');
    node.receive(1, answer(0, 1, true));
    expect(node.state.role).toBe('pre-candidate');
    node.receive(2, answer(0, 1, true));
    expect(node.state).toMatchObject({ role: 'candidate', currentTerm: 1, votedFor: 0 });
    expect(node.state.votes).toEqual([false, false, false, false, false]);
  });

  it('does not count a pre-vote as a vote', () => {
    const node = waiting();
    node.fire('election-timeout');
    node.receive(1, answer(0, 1, true));
    node.receive(2, answer(0, 1, true));
    node.endSync();
    for (const voter of [3, 4]) node.receive(voter, answer(0, 1, true));
    expect(node.state.role).toBe('candidate');
  });

  it('does not count a pre-vote from an earlier attempt', () => {
    const node = waiting();
    node.fire('election-timeout');
    node.fire('election-timeout');
    for (const voter of [1, 2, 3]) node.receive(voter, answer(0, 1, true));
    expect(node.state.role).toBe('pre-candidate');
  });

  it('adopts the later term from a rejection (openraft #1796)', () => {
    const node = waiting();
    node.fire('election-timeout');
    node.receive(1, answer(7, 1, false));
    expect(node.state).toMatchObject({ role: 'follower', currentTerm: 7 });
  });

  it('stays a pre-candidate when a voter in the next term grants a pre-vote', () => {
    const node = waiting();
    node.fire('election-timeout');
    node.receive(1, answer(1, 1, true));
    expect(node.state).toMatchObject({ role: 'pre-candidate', currentTerm: 0 });
  });

  it('follows a leader in its current term', () => {
    const node = waiting([1]);
    node.fire('election-timeout');
    node.receive(3, appendEntries(1, 0, 0));
    expect(node.state).toMatchObject({ role: 'follower', leader: 3 });
  });

  it('ends its attempt when it votes for another node', () => {
    const node = waiting();
    node.fire('election-timeout');
    node.receive(1, { type: 'request-vote', term: 0, lastLogIndex: 0, lastLogTerm: 0, transfer: false });
    expect(node.state.role).toBe('follower');
  });

  it('becomes leader immediately if it is the only node', () => {
    const node = new RaftNode([], { preVote: true, clusterSize: 1 });
    node.fire('election-timeout');
    node.endSync();
    expect(node.state.role).toBe('leader');
  });
});

describe('a node that receives a pre-vote request', () => {
  const answers = (node: RaftNode, ...asked: ReturnType<typeof ask>[]) => {
    for (const request of asked) node.receive(1, request);
    return node.sentTo(1, 'pre-vote').map(({ granted }) => granted);
  };

  it('grants it for a later term if the candidate is up to date, without changing its state', () => {
    const node = waiting([1, 2]);
    expect(answers(node, ask(2, 1, 2, 2), ask(5, 2, 1, 3))).toEqual([true, true]);
    expect(node.state).toMatchObject({ currentTerm: 2, votedFor: NOBODY, role: 'follower' });
  });

  it('grants it for its own term if it has not voted yet', () => {
    const node = waiting([1, 2]);
    expect(answers(node, ask(1, 1, 2, 2))).toEqual([true]);
    node.state.votedFor = 4;
    expect(answers(node, ask(1, 1, 2, 2))).toEqual([false]);
  });

  it('refuses an earlier term and an outdated log, and replies with its own term', () => {
    const node = waiting([1, 3]);
    node.receive(1, ask(1, 1, 2, 3));
    node.receive(1, ask(3, 2, 1, 1));
    expect(node.sentTo(1, 'pre-vote')).toEqual([answer(3, 1, false), answer(3, 2, false)]);
  });

  it('refuses it if it heard from a leader within the minimum election timeout', () => {
    const node = waiting([1]);
    node.receive(3, appendEntries(1, 1, 1));
    node.host.monotonicMicros += node.options.electionTimeoutMinMicros - 1;
    node.endSync();
    expect(answers(node, ask(1, 1, 1, 1))).toEqual([false]);
    node.host.monotonicMicros += 1;
    expect(answers(node, ask(1, 2, 1, 1))).toEqual([true]);
  });

  it('refuses it while it is the leader', () => {
    const node = new RaftNode();
    node.lead();
    node.host.monotonicMicros = 10 * node.options.electionTimeoutMaxMicros;
    node.endSync();
    expect(answers(node, ask(8, 1, 5, 8))).toEqual([false]);
    expect(node.state.role).toBe('leader');
  });
});
