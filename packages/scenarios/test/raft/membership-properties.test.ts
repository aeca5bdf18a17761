import { CONFIGURATION, NOBODY, votersOnly, type Configuration, type LogEntry } from '@barksim/barkfs-nodes/raft';
import { describe, expect, it } from 'vitest';
import { quorumsIntersect } from '../../src/raft/properties/observed/node-sets.ts';
import { CONFIGURATION_SAFETY, VOTES_REFUSED_FOR_CAUSE } from '../../src/raft/properties/property-names.ts';
import { FakeCluster } from './fake-view.ts';

const noOp = (term: number): LogEntry => ({
  term,
  client: NOBODY,
  session: 0,
  sequence: 0,
  command: null,
  stampMicros: 0,
});

/** Returns a configuration entry. By default, it is attributed to operator 7. */
function configured(term: number, configuration: Configuration, operator = 7): LogEntry {
  return { term, client: CONFIGURATION, session: operator, sequence: 0, command: configuration, stampMicros: 0 };
}

/** Makes node 0, the leader of term 1, append entries and switch to the configuration at the given index. */
function leading(
  commitIndex: number,
  entries: readonly LogEntry[],
  configuration: Configuration,
  index: number,
): FakeCluster {
  const cluster = new FakeCluster();
  cluster.elect(0, 1);
  const log = entries.slice();
  Object.assign(cluster.states[0]!, { configuration, configurationIndex: index });
  cluster.touch(0, { log, commitIndex, lastApplied: commitIndex });
  return cluster;
}

const FOUR = votersOnly([0, 1, 2, 3]);

describe(`${CONFIGURATION_SAFETY}`, () => {
  const seen = (cluster: FakeCluster) =>
    cluster.violations.filter(({ property }) => property === CONFIGURATION_SAFETY).map((violation) => violation.seen);

  it('holds if a leader commits an entry from its own term and then changes one voter', () => {
    expect(seen(leading(1, [noOp(1), configured(1, FOUR)], FOUR, 2))).toEqual([]);
  });

  it('a leader appends a configuration before committing an entry from its own term (Ongaro, raft-dev, 2015)', () => {
    expect(seen(leading(0, [noOp(1), configured(1, FOUR)], FOUR, 2))[0]).toMatch(
      /last committed entry \(0\) is from term 0/,
    );
  });

  it('two voters differ', () => {
    const three = votersOnly([0, 1, 2]);
    expect(seen(leading(1, [noOp(1), configured(1, three)], three, 2))[0]).toMatch(/2 voters differ/);
  });

  it('a leader appends a configuration after an uncommitted one', () => {
    const three = votersOnly([0, 1, 2]);
    const cluster = leading(1, [noOp(1), configured(1, FOUR)], FOUR, 2);
    Object.assign(cluster.states[0]!, { configuration: three, configurationIndex: 3 });
    cluster.touch(0, { log: [noOp(1), configured(1, FOUR), configured(1, three)] });
    expect(seen(cluster)[0]).toMatch(
      /it appended entry 3 \(voters n1, n2 and n3\) after entry 2 \(voters n1, n2, n3 and n4\)/,
    );
  });

  it('a leader leaves a joint configuration without a request, although auto-leave is off', () => {
    for (const autoLeave of [false, true]) {
      const joint: Configuration = { ...FOUR, outgoing: [0, 1, 2, 3, 4], autoLeave };
      const cluster = leading(1, [noOp(1), configured(1, joint)], joint, 2);
      Object.assign(cluster.states[0]!, { configuration: FOUR, configurationIndex: 3 });
      cluster.touch(0, {
        log: [noOp(1), configured(1, joint), configured(1, FOUR, NOBODY)],
        commitIndex: 2,
        lastApplied: 2,
      });
      expect(seen(cluster).some((what) => /without a request/.test(what))).toBe(!autoLeave);
    }
  });

  it('a configuration is not the result of the request', () => {
    for (const [node, found] of [
      [4, false],
      [3, true],
    ] as const) {
      const cluster = new FakeCluster();
      cluster.elect(0, 1);
      cluster.handled = {
        type: 'change-request',
        sequence: 0,
        basis: 0,
        steps: [{ kind: 'remove', node }],
        joint: false,
        autoLeave: false,
      };
      Object.assign(cluster.states[0]!, { configuration: FOUR, configurationIndex: 2 });
      cluster.touch(0, { log: [noOp(1), configured(1, FOUR)], commitIndex: 1, lastApplied: 1 });
      expect(seen(cluster).includes('n1 appended entry 2 (voters n1, n2, n3 and n4)')).toBe(found);
    }
  });

  it('a node uses a configuration other than the latest one in its log', () => {
    expect(seen(leading(1, [noOp(1), configured(1, FOUR)], votersOnly([0, 1, 2, 3, 4]), 0))[0]).toMatch(
      /it uses entry 0 /,
    );
  });

  it('a non-voter starts an election', () => {
    const cluster = new FakeCluster();
    const others = votersOnly([0, 1, 2, 3]);
    cluster.elect(0, 1);
    for (const node of [0, 4]) Object.assign(cluster.states[node]!, { configuration: others, configurationIndex: 2 });
    const log = [noOp(1), configured(1, others)];
    cluster.touch(0, { log, commitIndex: 1, lastApplied: 1 });
    cluster.touch(0, { commitIndex: 2, lastApplied: 2 });
    cluster.touch(4, { currentTerm: 1, leader: 0, log: log.slice(), commitIndex: 2, lastApplied: 2 });
    expect(seen(cluster)).toEqual([]);
    cluster.touch(4, { currentTerm: 2, role: 'candidate', leader: NOBODY, votedFor: 4 });
    expect(seen(cluster)[0]).toMatch(/it uses voters n1, n2, n3 and n4/);
  });

  it('a pre-candidate learns of its removal but remains a pre-candidate', () => {
    const cluster = new FakeCluster();
    const others = votersOnly([0, 1, 2, 3]);
    const log = [noOp(1), configured(1, others)];
    cluster.elect(0, 1);
    Object.assign(cluster.states[0]!, { configuration: others, configurationIndex: 2 });
    cluster.touch(0, { log, commitIndex: 1, lastApplied: 1 });
    cluster.touch(0, { commitIndex: 2, lastApplied: 2 });
    cluster.touch(4, { currentTerm: 1, role: 'pre-candidate' });
    expect(seen(cluster)).toEqual([]);
    Object.assign(cluster.states[4]!, { configuration: others, configurationIndex: 2 });
    cluster.touch(4, { log: log.slice(), commitIndex: 2, lastApplied: 2 });
    expect(seen(cluster)[0]).toMatch(/it uses voters n1, n2, n3 and n4/);
  });
});

describe('quorums', () => {
  it('overlap if one voter differs, and may not overlap if two do', () => {
    expect(quorumsIntersect(votersOnly([0, 1, 2, 3]), votersOnly([0, 1, 2]))).toBe(true);
    expect(quorumsIntersect(votersOnly([0, 1, 3]), votersOnly([1, 2, 3]))).toBe(false);
    expect(quorumsIntersect(votersOnly([0, 1]), votersOnly([2, 3]))).toBe(false);
    expect(quorumsIntersect(votersOnly([0, 1, 2]), votersOnly([2, 3, 4]))).toBe(false);
  });

  it('of a joint configuration overlap with those of both halves', () => {
    const joint: Configuration = { ...votersOnly([0, 1, 2]), outgoing: [2, 3, 4] };
    expect(quorumsIntersect(joint, votersOnly([0, 1, 2]))).toBe(true);
    expect(quorumsIntersect(joint, votersOnly([2, 3, 4]))).toBe(true);
    expect(quorumsIntersect(joint, votersOnly([5, 6]))).toBe(false);
  });
});

describe(`${VOTES_REFUSED_FOR_CAUSE}`, () => {
  function refusing(votedFor: number, entries: LogEntry[], grownTo = 0): string[] {
    const cluster = new FakeCluster();
    cluster.touch(2, { currentTerm: 1, votedFor: 2, role: 'candidate' });
    cluster.disks[2]!.hardState = { currentTerm: 1, votedFor: 2 };
    cluster.send(2, 1, { type: 'request-vote', term: 1, lastLogIndex: 0, lastLogTerm: 0, transfer: false });
    cluster.touch(2, { baseIndex: grownTo, baseTerm: grownTo === 0 ? 0 : 1 });
    cluster.disks[1]!.hardState = { currentTerm: 1, votedFor };
    cluster.disks[1]!.entries = entries;
    cluster.send(1, 2, { type: 'vote', term: 1, granted: false, requestTerm: 1 });
    return cluster.properties;
  }

  it('a voter that has not voted refuses a candidate with an equal log', () => {
    expect(refusing(NOBODY, [])).toEqual([VOTES_REFUSED_FOR_CAUSE]);
  });

  it('holds if the voter has voted, or has a more up-to-date log', () => {
    expect(refusing(3, [])).toEqual([]);
    expect(refusing(NOBODY, [noOp(1)])).toEqual([]);
  });

  it("compares against the log in the request, because a snapshot may later extend the candidate's log", () => {
    expect(refusing(NOBODY, [noOp(1)], 1)).toEqual([]);
  });

  it('holds if the last entry is unreadable', () => {
    expect(refusing(NOBODY, [undefined as unknown as LogEntry])).toEqual([]);
  });
});
