import { describe, expect, it, vi } from 'vitest';
import { correctRaftRules, DEFAULT_RAFT_OPTIONS, NOBODY } from '../../src/index.ts';
import { accepted, appendEntries, RaftNode } from './raft-node.ts';

const requestVote = (term: number, lastLogIndex = 0, lastLogTerm = 0) =>
  ({ type: 'request-vote', term, lastLogIndex, lastLogTerm, transfer: false }) as const;

describe('leader election (§5.2)', () => {
  it('starts as a follower and calls an election if it does not hear from a leader', () => {
    const node = new RaftNode();
    expect(node.state).toMatchObject({ role: 'follower', currentTerm: 0, votedFor: NOBODY });
    node.fire('election-timeout');
    expect(node.state).toMatchObject({ role: 'candidate', currentTerm: 1, votedFor: 0 });
  });

  it('requests votes only once its term and vote are durable', () => {
    const node = new RaftNode();
    node.fire('election-timeout');
    expect(node.host.sent).toEqual([]);
    node.endSync();
    for (const peer of [1, 2, 3, 4]) expect(node.sentTo(peer, 'request-vote')).toEqual([requestVote(1)]);
  });

  it('becomes leader with a majority of votes, including its own', () => {
    const node = new RaftNode();
    node.fire('election-timeout');
    node.endSync();
    node.receive(1, { type: 'vote', term: 1, granted: true, requestTerm: 1 });
    expect(node.state.role).toBe('candidate');
    node.receive(2, { type: 'vote', term: 1, granted: true, requestTerm: 1 });
    expect(node.state.role).toBe('leader');
  });

  it('counts a duplicated vote once', () => {
    const node = new RaftNode();
    node.fire('election-timeout');
    node.endSync();
    for (let i = 0; i < 3; i += 1) node.receive(1, { type: 'vote', term: 1, granted: true, requestTerm: 1 });
    expect(node.state.role).toBe('candidate');
  });

  it('counts its own vote only once it is durable, even if it is the only node', () => {
    const node = new RaftNode([], { clusterSize: 1 });
    node.fire('election-timeout');
    expect(node.state.role).toBe('candidate');
    node.endSync();
    expect(node.state.role).toBe('leader');
  });

  it('ignores votes from an earlier term', () => {
    const node = new RaftNode();
    node.fire('election-timeout');
    node.fire('election-timeout');
    node.endSync();
    for (const voter of [1, 2, 3]) node.receive(voter, { type: 'vote', term: 1, granted: true, requestTerm: 1 });
    expect(node.state.role).toBe('candidate');
  });

  it('votes for one candidate per term, and repeats that vote', () => {
    const node = new RaftNode();
    node.receive(1, requestVote(1));
    node.receive(2, requestVote(1));
    node.receive(1, requestVote(1));
    node.endSync();
    expect(node.sentTo(1, 'vote').map((vote) => vote.granted)).toEqual([true, true]);
    expect(node.sentTo(2, 'vote').map((vote) => vote.granted)).toEqual([false]);
  });

  it('sends a vote only once it is durable, and remembers it after a restart', () => {
    const node = new RaftNode();
    node.receive(1, requestVote(3));
    expect(node.host.sent).toEqual([]);
    node.endSync();
    expect(node.sentTo(1, 'vote')).toEqual([{ type: 'vote', term: 3, granted: true, requestTerm: 3 }]);
    node.restart();
    expect(node.state).toMatchObject({ currentTerm: 3, votedFor: 1 });
  });

  it('follows another node that wins the same term', () => {
    const node = new RaftNode();
    node.fire('election-timeout');
    node.receive(3, appendEntries(1, 0, 0));
    expect(node.state).toMatchObject({ role: 'follower', currentTerm: 1, leader: 3, votedFor: 0 });
  });

  it('steps down when any reply has a later term (§5.1)', () => {
    const node = new RaftNode();
    node.lead();
    node.receive(1, accepted(7, 0, 0));
    expect(node.state).toMatchObject({ role: 'follower', currentTerm: 7, votedFor: NOBODY, leader: NOBODY });
    expect([...node.host.timers.values()].map(({ timer }) => timer.type)).toEqual(['election-timeout']);
  });

  it('appends a no-op (§8) and sends heartbeats as soon as it is leader', () => {
    const node = new RaftNode([1, 1]);
    node.lead();
    expect(node.terms).toEqual([1, 1, 2]);
    expect(node.state.log[2]).toMatchObject({ client: NOBODY, command: null });
    expect(node.sentTo(3, 'append-entries')).toMatchObject([{ term: 2, prevLogIndex: 2, prevLogTerm: 1, entries: [] }]);
  });
});

describe('the election restriction (§5.4.1)', () => {
  const { isLogUpToDate } = correctRaftRules;
  const { state } = new RaftNode([1, 1, 3]);

  it('prefers the log with the later last term, even if it is shorter', () => {
    expect(isLogUpToDate(state, 1, 4)).toBe(true);
    expect(isLogUpToDate(state, 9, 2)).toBe(false);
  });

  it('prefers the longer log if the last terms are equal, and accepts an equal log', () => {
    expect(isLogUpToDate(state, 2, 3)).toBe(false);
    expect(isLogUpToDate(state, 3, 3)).toBe(true);
    expect(isLogUpToDate(state, 4, 3)).toBe(true);
  });

  it('refuses a candidate whose log is behind, but adopts its term', () => {
    const node = new RaftNode([1, 1, 3]);
    node.receive(1, requestVote(5, 7, 2));
    node.endSync();
    expect(node.sentTo(1, 'vote')).toEqual([{ type: 'vote', term: 5, granted: false, requestTerm: 5 }]);
    expect(node.state).toMatchObject({ currentTerm: 5, votedFor: NOBODY });
  });
});

describe('the election timer (dissertation 3.4)', () => {
  const restarts = (act: (node: RaftNode) => void): boolean => {
    const node = new RaftNode([1, 1]);
    const reset = vi.spyOn(node.host, 'resetTimer');
    act(node);
    return reset.mock.calls.length > 0;
  };

  it('restarts when the node grants a vote', () => {
    expect(restarts((node) => node.receive(1, requestVote(2, 2, 1)))).toBe(true);
  });

  it('does not restart when the node refuses a vote', () => {
    expect(restarts((node) => node.receive(1, requestVote(2, 1, 1)))).toBe(false);
  });

  it('restarts on entries from the current leader, even if the logs do not match', () => {
    expect(restarts((node) => node.receive(1, appendEntries(2, 9, 2)))).toBe(true);
  });

  it('does not restart on entries from an earlier term', () => {
    expect(restarts((node) => node.receive(1, appendEntries(0, 0, 0)))).toBe(false);
  });

  it('uses the whole range of timeouts', () => {
    const drawn = correctRaftRules.drawElectionTimeout(DEFAULT_RAFT_OPTIONS, {
      next: () => 0,
      int: (low, high) => low * 1_000_000_000 + high,
      chance: () => false,
      pick: (items) => items[0]!,
    });
    expect(drawn).toBe(150_000 * 1_000_000_000 + 300_000);
  });
});
