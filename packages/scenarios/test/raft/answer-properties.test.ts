/** Tests the checks on how nodes handle acks, votes and read confirmations. */
import { DEFAULT_RAFT_OPTIONS, NOBODY, type RaftState } from '@barksim/barkfs-nodes/raft';
import { describe, expect, it } from 'vitest';
import * as names from '../../src/raft/properties/property-names.ts';
import type { FakeCluster } from './fake-view.ts';
import { handle, noOp, put } from './fake-view.ts';
import { committed, withOptions } from './replicated-cluster.ts';

const MIN = DEFAULT_RAFT_OPTIONS.electionTimeoutMinMicros;
const MAX = DEFAULT_RAFT_OPTIONS.electionTimeoutMaxMicros;

const HEARTBEAT = { type: 'heartbeat' };
const accepted = (term: number, memberSession = 0) => ({
  type: 'append-reply',
  term,
  success: true,
  matchIndex: 0,
  memberSession,
});

describe('a leader and its quorum', () => {
  /** Node 0 became leader of term 1 at time 0. Its CheckQuorum check is due now, after an election timeout. */
  function leading(
    heard: readonly object[],
    options: Partial<RaftState['options']> = { checkQuorum: true },
  ): FakeCluster {
    const cluster = withOptions(options);
    for (const voter of [0, 1, 2]) cluster.send(voter, 0, { type: 'vote', term: 1, granted: true, requestTerm: 1 });
    cluster.touch(0, { currentTerm: 1, votedFor: 0, role: 'candidate', leader: NOBODY });
    cluster.touch(0, { role: 'leader', leader: 0, quorumCheckAtMicros: MAX });
    heard.forEach((message, at) => handle(cluster, 0, at + 1, message));
    cluster.clockMicros = MAX;
    return cluster;
  }

  const staysLeader: Partial<RaftState> = { quorumCheckAtMicros: 2 * MAX };
  const stepsDown: Partial<RaftState> = { role: 'follower', leader: NOBODY };

  it(`${names.LEADS_WITH_QUORUM}: it stays leader without hearing from a quorum in this term`, () => {
    for (const [heard, found] of [
      [[accepted(1), accepted(1)], []],
      [[accepted(1), { type: 'read-round-reply', term: 1, round: 1 }], []],
      [[accepted(1), { type: 'entries-lost', term: 1, lastLogIndex: 0, memberSession: 0 }], []],
      [[accepted(1)], [names.LEADS_WITH_QUORUM]],
      [[accepted(1), accepted(0)], [names.LEADS_WITH_QUORUM]],
      [[accepted(1), { type: 'vote', term: 1, granted: true }], [names.LEADS_WITH_QUORUM]],
    ] as const) {
      const cluster = leading(heard);
      handle(cluster, 0, -1, HEARTBEAT, staysLeader);
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.LEADS_WITH_QUORUM}: it counts replies from before its last check`, () => {
    const cluster = leading([accepted(1), accepted(1)]);
    handle(cluster, 0, -1, HEARTBEAT, staysLeader);
    cluster.clockMicros = 2 * MAX;
    handle(cluster, 0, -1, HEARTBEAT, { quorumCheckAtMicros: 3 * MAX });
    expect(cluster.properties).toEqual([names.LEADS_WITH_QUORUM]);
  });

  it(`${names.LEADS_WITH_QUORUM}: it steps down without having failed a quorum check`, () => {
    const cluster = leading([accepted(1), accepted(1)]);
    handle(cluster, 0, -1, HEARTBEAT, stepsDown);
    expect(cluster.properties).toEqual([names.LEADS_WITH_QUORUM]);
    const early = leading([accepted(1)]);
    early.clockMicros = MAX - 1;
    handle(early, 0, -1, HEARTBEAT, stepsDown);
    expect(early.properties).toEqual([names.LEADS_WITH_QUORUM]);
    const plain = leading([], { checkQuorum: false });
    handle(plain, 0, -1, HEARTBEAT, stepsDown);
    expect(plain.properties).toEqual([names.LEADS_WITH_QUORUM]);
  });

  it(`${names.LEADS_WITH_QUORUM}: it does not check its quorum in time`, () => {
    const cluster = leading([accepted(1)]);
    handle(cluster, 0, -1, HEARTBEAT);
    expect(cluster.properties).toEqual([names.LEADS_WITH_QUORUM]);
  });

  it('steps down when it loses its quorum or sees a later term', () => {
    const alone = leading([accepted(1)]);
    handle(alone, 0, -1, HEARTBEAT, stepsDown);
    const deposed = leading([accepted(1), accepted(1)]);
    handle(deposed, 0, 1, { type: 'append-reply', term: 2 }, { ...stepsDown, currentTerm: 2 });
    expect([...alone.properties, ...deposed.properties]).toEqual([]);
  });

  it('may stay leader or step down if its quorum depends on a reply from an earlier membership epoch', () => {
    for (const change of [staysLeader, stepsDown]) {
      const cluster = leading([accepted(1), accepted(1, 7)]);
      handle(cluster, 0, -1, HEARTBEAT, change);
      expect(cluster.properties).toEqual([]);
    }
  });
});

describe('a candidate', () => {
  function candidate(): FakeCluster {
    const cluster = withOptions();
    for (const voter of [0, 1, 2]) cluster.send(voter, 0, { type: 'vote', term: 1, granted: true, requestTerm: 1 });
    cluster.touch(0, { currentTerm: 1, votedFor: 0, role: 'candidate', leader: NOBODY });
    return cluster;
  }
  const vote = { type: 'vote', term: 1, granted: true };

  it(`${names.LEADS_WHEN_ELECTED}: it has votes from a quorum but does not become leader`, () => {
    const cluster = candidate();
    handle(cluster, 0, 0, vote);
    handle(cluster, 0, 1, vote);
    handle(cluster, 0, 1, vote);
    handle(cluster, 0, 2, { ...vote, granted: false });
    expect(cluster.properties).toEqual([]);
    handle(cluster, 0, 2, vote);
    expect(cluster.properties).toEqual([names.LEADS_WHEN_ELECTED]);
  });

  it('becomes leader once a quorum votes for it in its current term', () => {
    const cluster = candidate();
    handle(cluster, 0, 0, vote);
    handle(cluster, 0, 1, vote);
    handle(cluster, 0, 2, { ...vote, term: 0 });
    handle(cluster, 0, 2, vote, { role: 'leader', leader: 0 });
    expect(cluster.properties).toEqual([]);
  });
});

describe('a pre-candidate', () => {
  /** Node 0 is in its second attempt. Node 1 has granted a pre-vote in the first attempt, node 2 in the second. */
  function secondAttempt(): FakeCluster {
    const cluster = withOptions();
    cluster.elect(1, 1);
    cluster.touch(0, { currentTerm: 1, leader: 1 });
    cluster.send(0, 1, { type: 'pre-vote-request', term: 1, round: 1, lastLogIndex: 0, lastLogTerm: 0 });
    cluster.send(1, 0, { type: 'pre-vote', term: 1, round: 1, granted: true });
    cluster.touch(0, { role: 'pre-candidate', leader: NOBODY });
    cluster.send(0, 1, { type: 'pre-vote-request', term: 1, round: 2, lastLogIndex: 0, lastLogTerm: 0 });
    cluster.send(2, 0, { type: 'pre-vote', term: 1, round: 2, granted: true });
    return cluster;
  }

  it(`${names.PRE_ELECTED}: it counts real votes, or pre-votes from an earlier attempt`, () => {
    for (const [voter, message, isCounted, found] of [
      [2, { type: 'pre-vote', term: 1, round: 2, granted: true }, true, []],
      [1, { type: 'pre-vote', term: 1, round: 1, granted: true }, false, []],
      [1, { type: 'pre-vote', term: 1, round: 1, granted: true }, true, [names.PRE_ELECTED]],
      [1, { type: 'vote', term: 1, granted: true, requestTerm: 1 }, true, [names.PRE_ELECTED]],
      [1, { type: 'append-reply', term: 1, success: true, prevLogIndex: 0, matchIndex: 0 }, true, []],
    ] as const) {
      const cluster = secondAttempt();
      const votes = [true, false, false, false, false];
      votes[voter] = isCounted;
      handle(cluster, 0, voter, message, { votes });
      expect(cluster.properties).toEqual(found);
    }
  });

  it(`${names.PRE_ELECTED}: it counts a vote in its first attempt after a boot`, () => {
    const cluster = withOptions();
    cluster.touch(0, { role: 'pre-candidate' });
    handle(
      cluster,
      0,
      1,
      { type: 'vote', term: 0, granted: true, requestTerm: 0 },
      { votes: [true, true, false, false, false] },
    );
    expect(cluster.properties).toEqual([names.PRE_ELECTED]);
  });
});

describe(`${names.SNAPSHOT_MODE_ENDS}: after the leader compacts up to entry 2, a follower installs a snapshot`, () => {
  it.each<[string, number, Partial<RaftState>, object, boolean]>([
    ['and is then sent entries', 2, { mode: ['probe', 'replicate', 'probe', 'probe', 'probe'] }, {}, true],
    ['but is still sent snapshots', 2, {}, {}, false],
    ['up to entry 1 and is sent a newer one', 1, {}, {}, true],
    ['before it was added again', 2, {}, { memberSession: 4 }, true],
    ['in an earlier term', 2, {}, { term: 0 }, true],
  ])('%s', (_, matchIndex, change, answer, isRight) => {
    const cluster = committed(noOp(1), noOp(1), noOp(1));
    cluster.firstOnDisk = 2;
    cluster.touch(0, {
      mode: ['probe', 'snapshot', 'probe', 'probe', 'probe'],
      baseIndex: 2,
      baseTerm: 1,
      snapshotIndex: 2,
      log: cluster.states[0]!.log.slice(2),
    });
    cluster.send(0, 1, {
      type: 'install-snapshot',
      term: 1,
      snapshot: { lastIndex: 2, lastTerm: 1 },
      memberSession: 0,
    });
    handle(cluster, 0, 1, { type: 'snapshot-reply', term: 1, matchIndex, memberSession: 0, ...answer }, change);
    expect(cluster.properties.filter((property) => property === names.SNAPSHOT_MODE_ENDS)).toHaveLength(
      isRight ? 0 : 1,
    );
  });
});

describe('reads that bypass the log', () => {
  /** Node 0 is leader and has committed one entry. */
  function leaderWithEntry(options: Partial<RaftState['options']> = {}): FakeCluster {
    const cluster = withOptions(options);
    cluster.elect(0, 1);
    for (const node of [1, 2, 3]) cluster.touch(node, { currentTerm: 1, leader: 0 });
    for (const node of [0, 1, 2]) cluster.append(node, [noOp(1)]);
    for (const node of [0, 1, 2]) cluster.send(node, 0, { ...accepted(1), matchIndex: 1 });
    cluster.touch(0, { matchIndex: [1, 1, 1, 0, 0], commitIndex: 1, lastApplied: 1 });
    expect(cluster.properties).toEqual([]);
    return cluster;
  }

  function invoke(cluster: FakeCluster): void {
    cluster.eventCount += 1;
    Object.assign(cluster.clients[0]!, { isDirect: true, command: { f: 'get', key: 0 }, sequence: 1 });
    cluster.history.invokedCount += 1;
    cluster.observer.afterEvent(5);
  }

  /** Starts a read round. All `voters` reply, but only the replies from `heard` reach the leader. */
  function round(cluster: FakeCluster, number: number, voters: readonly number[], heard = voters): void {
    cluster.eventCount += 1;
    cluster.send(0, 1, { type: 'read-round', term: 1, round: number });
    for (const voter of voters) cluster.send(voter, 0, { type: 'read-round-reply', term: 1, round: number });
    for (const voter of heard) cluster.states[0]!.answeredRounds[voter] = number;
  }

  function answer(cluster: FakeCluster, node = 0): string[] {
    cluster.send(node, 5, { type: 'client-reply', session: 1, sequence: 1, result: null });
    handle(cluster, node, 1, { type: 'read-round-reply', term: 1, round: 1 });
    return cluster.properties;
  }

  it(`${names.READS_CONFIRMED}: no quorum has replied to a round that started after the read`, () => {
    const late = leaderWithEntry();
    round(late, 1, [1, 2]);
    invoke(late);
    expect(answer(late)).toEqual([names.READS_CONFIRMED]);
    const few = leaderWithEntry();
    invoke(few);
    round(few, 1, [1]);
    expect(answer(few)).toEqual([names.READS_CONFIRMED]);
    const unheard = leaderWithEntry();
    invoke(unheard);
    round(unheard, 1, [1, 2], [1]);
    expect(answer(unheard)).toEqual([names.READS_CONFIRMED]);
    const enough = leaderWithEntry();
    invoke(enough);
    round(enough, 1, [1, 2]);
    expect(answer(enough)).toEqual([]);
  });

  it(`${names.READS_CONFIRMED}: only one half of a joint configuration has replied`, () => {
    const cluster = leaderWithEntry();
    Object.assign(cluster.states[0]!, {
      configuration: { voters: [0, 1, 2], outgoing: [0, 3, 4], learners: [], learnersNext: [], autoLeave: true },
    });
    invoke(cluster);
    round(cluster, 1, [1, 2]);
    expect(answer(cluster)).toEqual([names.READS_CONFIRMED]);
  });

  it(`${names.READS_CONFIRMED}: the lease has ended, allowing for clock drift`, () => {
    const lease = Math.floor((MIN * 1_000_000) / (1_000_000 + DEFAULT_RAFT_OPTIONS.clockDriftBoundPpm));
    for (const [clockMicros, found] of [
      [lease - 1, []],
      [lease, [names.READS_CONFIRMED]],
    ] as const) {
      const cluster = leaderWithEntry({ readMode: 'lease', checkQuorum: true });
      round(cluster, 1, [1, 2]);
      cluster.clockMicros = clockMicros;
      invoke(cluster);
      expect(answer(cluster)).toEqual(found);
    }
  });

  it('may be served by a new leader that was allowed to serve them as a follower', () => {
    const cluster = leaderWithEntry();
    invoke(cluster);
    round(cluster, 1, [1, 2]);
    cluster.send(0, 3, { type: 'read-index-reply', client: 5, session: 1, sequence: 1, index: 1 });
    cluster.touch(2, { commitIndex: 1, lastApplied: 1 });
    cluster.elect(2, 2);
    expect(answer(cluster, 2)).toEqual([]);
  });

  it(`${names.READS_UP_TO_DATE}: a read misses an entry that was committed before it started`, () => {
    const cluster = leaderWithEntry();
    invoke(cluster);
    expect(answer(cluster, 3)).toEqual([names.READS_UP_TO_DATE]);
    cluster.send(0, 3, { type: 'read-index-reply', client: 5, session: 1, sequence: 1, index: 0 });
    expect(cluster.properties).toEqual(Array(2).fill(names.READS_UP_TO_DATE));
  });

  it(`${names.ROUNDS_OF_THIS_TERM}: a reply confirms a round that the leader has not started in that term`, () => {
    const cluster = leaderWithEntry();
    cluster.disks[2]!.hardState = { currentTerm: 90, votedFor: NOBODY };
    round(cluster, 3, [1]);
    cluster.send(2, 0, { type: 'read-round-reply', term: 0, round: 9 });
    cluster.send(2, 0, { type: 'read-round-reply', term: 2, round: 0 });
    expect(cluster.properties).toEqual([]);
    cluster.send(2, 0, { type: 'read-round-reply', term: 1, round: 4 });
    cluster.send(2, 0, { type: 'read-round-reply', term: 2, round: 1 });
    expect(cluster.properties).toEqual(Array(2).fill(names.ROUNDS_OF_THIS_TERM));
  });
});

describe("an entry's timestamp", () => {
  it(`${names.STAMPED_BY_LEADER}: is not the time at which the leader appended it`, () => {
    for (const [sessionLimit, stampMicros, found] of [
      [1, 6, [names.STAMPED_BY_LEADER]],
      [1, 7, []],
      [0, 6, []],
    ] as const) {
      const cluster = withOptions({ sessionLimit });
      cluster.elect(0, 1);
      cluster.clockMicros = 7;
      cluster.append(0, [{ ...put(1, 1), stampMicros }]);
      expect(cluster.properties).toEqual(found);
    }
  });
});
