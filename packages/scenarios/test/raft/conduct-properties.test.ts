import { DEFAULT_RAFT_OPTIONS, type RaftState } from '@barksim/barkfs-nodes/raft';
import { describe, expect, it } from 'vitest';
import * as names from '../../src/raft/properties/property-names.ts';
import { newReferenceStore } from '../../src/raft/properties/reference/reference-store.ts';
import { checkExpiredSessions } from '../../src/raft/properties/clients/reply-checks.ts';
import { SentMessages } from '../../src/raft/properties/observed/sent-messages.ts';
import type { FakeCluster } from './fake-view.ts';
import { handle, noOp, put } from './fake-view.ts';
import { applied, committed, replicated, withOptions } from './replicated-cluster.ts';

const VOTERS = { voters: [0, 1, 2, 3, 4], outgoing: [], learners: [], learnersNext: [], autoLeave: false };

const MIN = DEFAULT_RAFT_OPTIONS.electionTimeoutMinMicros;
const MAX = DEFAULT_RAFT_OPTIONS.electionTimeoutMaxMicros;

const requestVote = (term: number, transfer: boolean) => ({
  type: 'request-vote',
  term,
  lastLogIndex: 0,
  lastLogTerm: 0,
  transfer,
});
const appendEntries = (term: number, entries: readonly object[] = []) => ({
  type: 'append-entries',
  term,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries,
  leaderCommit: 0,
  memberSession: 0,
});

describe('later terms', () => {
  function receive(
    message: object,
    options: Partial<RaftState['options']> = {},
    state: Partial<RaftState> = {},
  ): string[] {
    const cluster = withOptions(options);
    Object.assign(cluster.states[0]!, state);
    cluster.send(1, 0, { type: 'request-vote', term: 7, lastLogIndex: 0, lastLogTerm: 0 });
    cluster.handled = message;
    cluster.observer.afterEvent(0);
    return cluster.properties;
  }

  it('may be ignored in granted pre-votes, and in vote requests while the node hears from a leader', () => {
    expect(receive({ type: 'pre-vote', term: 7, granted: true })).toEqual([]);
    expect(receive({ type: 'request-vote', term: 7 }, { checkQuorum: true }, { leaderHeardAtMicros: 0 })).toEqual([]);
    expect(receive({ type: 'vote', term: 0 })).toEqual([]);
  });

  it('are adopted from vote requests when there is no leader, and during a leadership transfer', () => {
    expect(receive({ type: 'request-vote', term: 7 }, { checkQuorum: true })).toEqual([names.CANDIDATES_HEARD]);
    expect(
      receive({ type: 'request-vote', term: 7, transfer: true }, { checkQuorum: true }, { leaderHeardAtMicros: 0 }),
    ).toEqual([names.CANDIDATES_HEARD]);
  });
});

describe('a follower', () => {
  it(`${names.COMMITS_AS_TOLD}: commits less than AppendEntries allows`, () => {
    for (const [commitIndex, leaderCommit, found] of [
      [2, 2, []],
      [1, 2, [names.COMMITS_AS_TOLD]],
      [1, 1, []],
    ] as const) {
      const cluster = withOptions();
      cluster.elect(0, 1);
      const entries = [noOp(1), put(1, 1)];
      cluster.append(0, entries);
      for (const node of [1, 2]) {
        cluster.touch(node, { currentTerm: 1, leader: 0 });
        cluster.append(node, entries);
        cluster.send(node, 0, {
          type: 'append-reply',
          term: 1,
          success: true,
          prevLogIndex: 0,
          matchIndex: 2,
          memberSession: 0,
        });
      }
      cluster.touch(0, { matchIndex: [2, 2, 2, 0, 0], commitIndex: 2 });
      cluster.handled = { ...appendEntries(1, entries), leaderCommit };
      cluster.handledFrom = 0;
      cluster.touch(1, { commitIndex });
      expect(cluster.properties).toEqual(found);
    }
  });
});

describe('elections', () => {
  it(`${names.PRE_ELECTED}: a node starts an election with pre-votes from an earlier attempt`, () => {
    for (const [round, found] of [
      [1, [names.PRE_ELECTED]],
      [2, []],
    ] as const) {
      const cluster = withOptions({ preVote: true });
      for (const attempt of [1, 2])
        cluster.send(0, 1, { type: 'pre-vote-request', term: 0, round: attempt, lastLogIndex: 0, lastLogTerm: 0 });
      for (const voter of [1, 2]) cluster.send(voter, 0, { type: 'pre-vote', term: 0, round, granted: true });
      cluster.touch(0, { currentTerm: 1, role: 'candidate', votedFor: 0, leaderHeardAtMicros: -1_000_000 });
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.PRE_VOTE_POSSIBLE}: a voter in term 5 grants a pre-vote for term 3`, () => {
    const cluster = withOptions();
    cluster.send(0, 1, { type: 'pre-vote-request', term: 2, round: 1, lastLogIndex: 0, lastLogTerm: 0 });
    cluster.send(1, 0, { type: 'pre-vote', term: 3, round: 1, granted: true });
    expect(cluster.properties).toEqual([]);
    cluster.send(2, 0, { type: 'pre-vote', term: 5, round: 1, granted: true });
    expect(cluster.properties).toEqual([names.PRE_VOTE_POSSIBLE]);
  });

  it(`${names.PRE_VOTE_POSSIBLE}: a voter that has voted in term 3 grants another candidate a pre-vote for it`, () => {
    const cluster = withOptions();
    for (const candidate of [0, 2])
      cluster.send(candidate, 1, { type: 'pre-vote-request', term: 2, round: 1, lastLogIndex: 0, lastLogTerm: 0 });
    cluster.send(1, 2, { type: 'vote', term: 3, granted: true, requestTerm: 3 });
    cluster.send(1, 2, { type: 'pre-vote', term: 3, round: 1, granted: true });
    expect(cluster.properties).toEqual([]);
    cluster.send(1, 0, { type: 'pre-vote', term: 3, round: 1, granted: true });
    expect(cluster.properties).toEqual([names.PRE_VOTE_POSSIBLE]);
  });

  it(`${names.STANDS_WHEN_ASKED}: a candidate claims a transfer, but TimeoutNow is two terms old`, () => {
    const cluster = withOptions();
    cluster.disks[1]!.entries = [noOp(1)];
    cluster.send(0, 1, { type: 'timeout-now', term: 4, lastLogIndex: 0 });
    cluster.send(1, 0, requestVote(5, true));
    expect(cluster.properties).toEqual([]);
    cluster.send(1, 0, requestVote(6, true));
    expect(cluster.properties).toEqual([names.STANDS_WHEN_ASKED]);
  });

  it(`${names.VOTERS_STICK}: a node votes although it has just heard from a leader`, () => {
    for (const [transfer, found] of [
      [false, [names.VOTERS_STICK]],
      [true, []],
    ] as const) {
      const cluster = withOptions({ checkQuorum: true });
      cluster.send(0, 1, { type: 'timeout-now', term: 0, lastLogIndex: 0 });
      cluster.send(1, 0, requestVote(1, transfer));
      cluster.touch(0, { currentTerm: 1, votedFor: 1, leaderHeardAtMicros: 0 });
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.VOTERS_STICK}: a node votes immediately after booting`, () => {
    const votes = (cluster: FakeCluster): string[] => {
      cluster.touch(0, { currentTerm: 1, votedFor: 1, leaderHeardAtMicros: -1_000_000 });
      return cluster.properties;
    };
    const booted = withOptions({ checkQuorum: true });
    expect(votes(booted)).toEqual([names.VOTERS_STICK]);
    const waited = withOptions({ checkQuorum: true });
    waited.clockMicros = MIN;
    expect(votes(waited)).toEqual([]);
  });

  it(`${names.PRE_VOTES_CHANGE_NOTHING}: a pre-vote request changes the state of a node`, () => {
    const preVoteRequest = { type: 'pre-vote-request', term: 1, round: 1, lastLogIndex: 0, lastLogTerm: 0 };
    for (const [message, change, found] of [
      [preVoteRequest, {}, []],
      [preVoteRequest, { currentTerm: 2 }, [names.PRE_VOTES_CHANGE_NOTHING]],
      [preVoteRequest, { votedFor: 1 }, [names.PRE_VOTES_CHANGE_NOTHING]],
      [preVoteRequest, { role: 'pre-candidate' }, [names.PRE_VOTES_CHANGE_NOTHING]],
      [requestVote(2, false), { currentTerm: 2, votedFor: 1 }, []],
    ] as const) {
      const cluster = withOptions();
      cluster.touch(0, { currentTerm: 1, leaderHeardAtMicros: -1_000_000 });
      handle(cluster, 0, 1, message, change);
      expect(cluster.properties).toEqual(found);
    }
  });
});

describe(`${names.STANDS_IN_TIME}`, () => {
  it.each<[string, Partial<RaftState>, boolean]>([
    ['starts an election', { role: 'pre-candidate' }, true],
    ['waits for another timeout', {}, false],
    ['waits for another timeout while repairing its log', { repairIndex: 3 }, true],
  ])('a voter whose election timeout fires %s', (_, change, isRight) => {
    const cluster = withOptions();
    cluster.clockMicros = MAX;
    handle(cluster, 0, -1, { type: 'election-timeout' }, { electionTimer: 7, ...change });
    expect(cluster.properties).toEqual(isRight ? [] : [names.STANDS_IN_TIME]);
  });

  it.each<[string, Partial<RaftState>, object | null, boolean]>([
    ['without hearing from a leader', {}, null, false],
    ['but hears from a leader in between', { leaderHeardAtMicros: 2 * MAX }, null, true],
    ['but grants a vote in between', {}, { type: 'vote', term: 0, granted: true, requestTerm: 0 }, true],
    ['but becomes a candidate in between', { role: 'candidate' }, null, true],
  ])('a follower refuses votes for three timeouts %s', (_, change, sent, isRight) => {
    const cluster = withOptions({ checkQuorum: true });
    for (const timeout of [1, 2, 3]) {
      cluster.clockMicros = cluster.nowMicros = timeout * MAX;
      if (timeout === 2) Object.assign(cluster.states[0]!, change);
      if (timeout === 2 && sent !== null) cluster.send(0, 2, sent);
      cluster.send(0, 1, { type: 'vote', term: 0, granted: false, requestTerm: -1 });
    }
    expect(cluster.properties).toEqual(isRight ? [] : [names.STANDS_IN_TIME]);
  });

  it("a slow follower isn't overdue while its timeout waits behind other events", () => {
    const cluster = withOptions({ checkQuorum: true });
    for (const timeout of [1, 2, 3]) {
      cluster.clockMicros = cluster.nowMicros = cluster.timerDelayedAtMicros = timeout * MAX;
      cluster.send(0, 1, { type: 'vote', term: 0, granted: false, requestTerm: -1 });
    }
    expect(cluster.properties).toEqual([]);
  });
});

describe('leases', () => {
  it(`${names.LEASE_EXCLUSIVE}: a node becomes leader while another leader holds a lease`, () => {
    for (const [leaseUntilMicros, found] of [
      [5, [names.LEASE_EXCLUSIVE]],
      [0, []],
    ] as const) {
      const cluster = withOptions({ readMode: 'lease', checkQuorum: true });
      cluster.elect(0, 1);
      Object.assign(cluster.states[0]!, { leaseUntilMicros });
      for (const state of cluster.states) state.leaderHeardAtMicros = -1_000_000;
      cluster.elect(1, 2);
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.READS_WITHIN_LEASE}: a leader serves a lease read after the lease expires or during a transfer`, () => {
    for (const [change, found] of [
      [{ leaseUntilMicros: 5 }, []],
      [{ leaseUntilMicros: 0 }, [names.READS_WITHIN_LEASE]],
      [{ leaseUntilMicros: 5, isLeaseRevoked: true }, [names.READS_WITHIN_LEASE]],
    ] as const) {
      const cluster = withOptions({ readMode: 'lease', checkQuorum: true });
      cluster.elect(0, 1);
      Object.assign(cluster.states[0]!, change);
      cluster.handled = { type: 'read-request', session: 1, sequence: 1, command: null };
      cluster.handledFrom = 5;
      cluster.send(0, 5, { type: 'client-reply', session: 1, sequence: 1, result: null });
      cluster.observer.afterEvent(0);
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.READS_WITHIN_LEASE} ignores replies to earlier reads`, () => {
    const cluster = withOptions({ readMode: 'lease', checkQuorum: true });
    cluster.elect(0, 1);
    cluster.handled = { type: 'read-request', session: 1, sequence: 1, command: null };
    cluster.handledFrom = 5;
    cluster.send(0, 6, { type: 'client-reply', session: 1, sequence: 1, result: null });
    cluster.send(0, 5, { type: 'client-reply', session: 1, sequence: 0, result: null });
    cluster.observer.afterEvent(0);
    expect(cluster.properties).toEqual([]);
  });
});

describe('a leader', () => {
  it(`${names.TRANSFER_TARGET_VOTES}: transfers leadership to itself, or to a learner`, () => {
    const cluster = withOptions();
    cluster.elect(0, 1);
    Object.assign(cluster.states[0]!, { configuration: { ...VOTERS, voters: [0, 1, 2, 3], learners: [4] } });
    // The observer picks up the configuration at boot, and also reports that it is missing from the log.
    cluster.observer.onBoot!(0);
    for (const target of [0, 4]) {
      cluster.send(0, target, { type: 'timeout-now', term: 1, lastLogIndex: 0 });
      cluster.observer.afterEvent(0);
    }
    expect(cluster.properties.filter((property) => property === names.TRANSFER_TARGET_VOTES)).toHaveLength(2);
  });

  it(`${names.TRANSFER_TARGET_VOTES} holds if the event that sends TimeoutNow also removes the target`, () => {
    const cluster = withOptions();
    cluster.elect(0, 1);
    cluster.send(0, 4, { type: 'timeout-now', term: 1, lastLogIndex: 0 });
    Object.assign(cluster.states[0]!, { configuration: { ...VOTERS, voters: [0, 1, 2, 3], learners: [4] } });
    cluster.observer.afterEvent(0);
    expect(cluster.properties).toEqual([]);
  });

  it(`${names.TRANSFER_CARRIED_OUT}: appends a request during a transfer`, () => {
    const cluster = withOptions();
    cluster.elect(0, 1);
    cluster.append(0, [noOp(1)]);
    Object.assign(cluster.states[0]!, { transferTarget: 1 });
    cluster.append(0, [put(1, 1)]);
    expect(cluster.properties).toEqual([names.TRANSFER_CARRIED_OUT]);
  });

  it(`${names.BOUNDED_WINDOW}: sends too many entries in a message, or has too many in flight`, () => {
    const cluster = withOptions({ maxEntriesPerMessage: 1, maxInflightEntries: 1 });
    cluster.elect(0, 1);
    cluster.append(0, [noOp(1), put(1, 1)]);
    cluster.send(0, 1, appendEntries(1, [noOp(1)]));
    expect(cluster.properties).toEqual([]);
    cluster.send(0, 1, appendEntries(1, [noOp(1), put(1, 1)]));
    expect(cluster.properties).toEqual([names.BOUNDED_WINDOW]);
    cluster.touch(0, { nextIndex: [1, 3, 1, 1, 1], mode: Array(5).fill('replicate') });
    expect(cluster.properties).toEqual(Array(2).fill(names.BOUNDED_WINDOW));
  });

  /** Returns a leader that has sent heartbeats to these nodes, after faults have stopped. */
  function heartbeats(...rounds: readonly number[][]): FakeCluster {
    const cluster = withOptions();
    cluster.elect(0, 1);
    cluster.nowMicros = 1_500;
    cluster.append(0, [noOp(1)]);
    rounds.forEach((peers, at) => {
      Object.assign(cluster.states[0]!, { heartbeatTimer: at + 1 });
      for (const peer of peers) cluster.send(0, peer, appendEntries(1));
      cluster.observer.afterEvent(0);
    });
    return cluster;
  }

  it(`${names.LEADER_HEARD_BY_ALL}: sends a heartbeat to only some members`, () => {
    const all = [1, 2, 3, 4];
    expect(heartbeats(all, all, all, all, all).properties).toEqual([]);
    expect(heartbeats(all, all, all, [1, 2], all).properties).toEqual([names.LEADER_HEARD_BY_ALL]);
  });

  it(`${names.TRANSFER_CARRIED_OUT}: does not send TimeoutNow to a target that has caught up`, () => {
    const cluster = heartbeats([1]);
    Object.assign(cluster.states[0]!, { transferTarget: 1, matchIndex: [1, 1, 0, 0, 0] });
    cluster.send(0, 1, appendEntries(1));
    cluster.observer.afterEvent(0);
    expect(cluster.properties).toEqual([names.TRANSFER_CARRIED_OUT]);
  });
});

describe("a leader's replies", () => {
  it(`${names.ANSWERED_WHEN_APPLIED}: it applies an operation but does not reply to the client`, () => {
    for (const [waitsFor, replies, found] of [
      [1, [], [names.ANSWERED_WHEN_APPLIED]],
      [1, [{ type: 'not-leader', session: 1, sequence: 1, leader: 0 }], [names.ANSWERED_WHEN_APPLIED]],
      [1, [{ type: 'client-reply', session: 1, sequence: 1, result: null }], []],
      // This counts as a reply, but a wrong one: sessions don't expire in this cluster.
      [1, [{ type: 'session-expired', session: 1, sequence: 1 }], [names.SESSIONS_REFUSED_FOR_CAUSE]],
      [2, [], []],
    ] as const) {
      const cluster = replicated(noOp(1), put(1, 1));
      Object.assign(cluster.clients[0]!, { command: put(1, 1).command, sequence: waitsFor });
      for (const message of replies) cluster.send(0, 5, message);
      cluster.touch(0, { commitIndex: 2, lastApplied: 2, ...applied([put(1, 1)]) });
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.CHANGES_REFUSED_FOR_CAUSE}: it refuses a valid membership change`, () => {
    const step = (kind: string, node: number) => ({ kind, node });
    for (const [request, state, found] of [
      [{ steps: [step('remove', 4)] }, {}, [names.CHANGES_REFUSED_FOR_CAUSE]],
      [{ steps: [step('remove', 4), step('remove', 3)], joint: true }, {}, [names.CHANGES_REFUSED_FOR_CAUSE]],
      [{ steps: [step('remove', 4), step('remove', 3)] }, {}, []],
      [{ steps: [0, 1, 2, 3, 4].map((node) => step('remove', node)), joint: true }, {}, []],
      [{ steps: [step('add-voter', 5)] }, {}, []],
      [{ steps: [step('remove', 4)], basis: 1 }, {}, []],
      [{ steps: [step('remove', 4)] }, { transferTarget: 1 }, []],
    ] as const) {
      const cluster = committed(noOp(1));
      Object.assign(cluster.states[0]!, state);
      cluster.handled = { type: 'change-request', sequence: 1, basis: 0, joint: false, autoLeave: false, ...request };
      cluster.send(0, 7, { type: 'change-reply', sequence: 1, outcome: 'refused' });
      cluster.observer.afterEvent(0);
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.CHANGES_REFUSED_FOR_CAUSE}: it may refuse changes until it commits an entry in its term`, () => {
    const cluster = replicated(noOp(1));
    cluster.handled = {
      type: 'change-request',
      sequence: 1,
      basis: 0,
      joint: false,
      autoLeave: false,
      steps: [{ kind: 'remove', node: 4 }],
    };
    cluster.send(0, 7, { type: 'change-reply', sequence: 1, outcome: 'refused' });
    cluster.observer.afterEvent(0);
    expect(cluster.properties).toEqual([]);
  });

  it(`${names.COMMITS_WHAT_QUORUM_HOLDS}: it does not commit an entry that a quorum has acknowledged`, () => {
    for (const [state, found] of [
      [{ matchIndex: [1, 1, 1, 0, 0] }, [names.COMMITS_WHAT_QUORUM_HOLDS]],
      [{ matchIndex: [1, 1, 0, 0, 0] }, []],
      // During a membership change, the earlier configuration may need fewer acks.
      [{ matchIndex: [1, 1, 1, 0, 0], configurationIndex: 1 }, []],
      [{ matchIndex: [1, 1, 1, 0, 0], commitIndex: 1, lastApplied: 1 }, []],
    ] as const) {
      const cluster = replicated(noOp(1));
      cluster.nowMicros = 1_000;
      cluster.touch(3, { currentTerm: 1, leader: 0 });
      Object.assign(cluster.states[0]!, state);
      cluster.send(0, 1, appendEntries(1));
      cluster.observer.afterEvent(0);
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.SESSIONS_REFUSED_FOR_CAUSE}: it reports an open session as expired`, () => {
    const cluster = withOptions();
    const store = newReferenceStore({ sessionLimit: 2, sessionTimeoutMicros: 0 });
    const violations: string[] = [];
    const report = {
      violation: (property: string) => void violations.push(property),
      sometimes: () => undefined,
      inconclusive: () => undefined,
    };
    const reportExpired = (client: number, session: number) => {
      const sent = new SentMessages();
      sent.add(0, client, { type: 'session-expired', session, sequence: 1 }, 5, cluster.view);
      checkExpiredSessions({ view: cluster.view, report, node: 0, sent }, store);
    };
    store.sessions!.open.push({ client: 5, session: 2, usedAtMicros: 0 });
    for (const [client, session] of [
      [5, 1],
      [5, 3],
      [6, 1],
      [7, 1],
    ] as const)
      reportExpired(client, session);
    expect(violations).toEqual([]);
    reportExpired(5, 2);
    expect(violations).toEqual([names.SESSIONS_REFUSED_FOR_CAUSE]);
  });
});
