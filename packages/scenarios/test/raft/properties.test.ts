import { NOBODY } from '@barksim/barkfs-nodes/raft';
import { describe, expect, it } from 'vitest';
import * as names from '../../src/raft/properties/property-names.ts';
import type { FakeCluster } from './fake-view.ts';
import { noOp, put } from './fake-view.ts';
import { applied, committed, replicated, reply } from './replicated-cluster.ts';

describe('a correct run', () => {
  it('violates no property', () => {
    const cluster = committed(noOp(1), put(1, 1), put(1, 2));
    cluster.touch(1, { commitIndex: 2, lastApplied: 2, ...applied([put(1, 1)]) });
    cluster.touch(1, { commitIndex: 3, lastApplied: 3, ...applied([put(1, 2)]) });
    expect(cluster.violations).toEqual([]);
  });

  it('is still checked after the observer is saved and restored', () => {
    const cluster = committed(noOp(1), put(1, 1));
    const saved = cluster.observer.save();
    cluster.observer = cluster.newObserver();
    cluster.observer.load(saved);
    cluster.touch(2, { commitIndex: 2, lastApplied: 2, ...applied([put(1, 1)]) });
    expect(cluster.violations).toEqual([]);
    cluster.touch(1, { commitIndex: 2, lastApplied: 2, ...applied([put(1, 2)]) });
    expect(cluster.properties).toContain(names.STORES_AGREE);
  });
});

describe('once faults have stopped', () => {
  /** Returns a cluster that has committed an entry after faults have stopped. */
  function quiet(): FakeCluster {
    const cluster = replicated(noOp(1));
    cluster.touch(0, { commitIndex: 1, lastApplied: 1 });
    cluster.nowMicros = 1_100;
    cluster.touch(1, { commitIndex: 1, lastApplied: 1 });
    return cluster;
  }

  const refusal = { ...reply(1, 0), success: false };

  it(`${names.NO_LIVELOCK}: a follower rejects entries over and over`, () => {
    const cluster = quiet();
    cluster.disks[3]!.hardState = { currentTerm: 1, votedFor: NOBODY };
    for (let count = 0; count < 100; count += 1) {
      cluster.nowMicros += 10;
      if (count === 40) cluster.send(1, 0, reply(1, 1));
      cluster.send(count < 40 ? 1 : 3, 0, refusal);
    }
    expect(new Set(cluster.properties)).toEqual(new Set([names.NO_LIVELOCK]));
    expect(cluster.violations[0]!.seen).toMatch(/rejected entries 51 times in a row/);
  });

  it.each<[string, (count: number) => number, string | undefined]>([
    ['advances', (count) => 3 * count, undefined],
    ['is stuck', () => 0, names.NO_LIVELOCK],
    ['keeps starting over', (count) => 3 * (count % 2), names.NO_LIVELOCK],
  ])(`${names.NO_LIVELOCK}: a follower rejects entries while its snapshot transfer %s`, (_how, offsetAt, found) => {
    const cluster = quiet();
    for (let count = 0; count < 60; count += 1) {
      cluster.nowMicros += 10;
      cluster.send(3, 0, refusal);
      const offset = offsetAt(count);
      cluster.send(3, 0, { type: 'snapshot-chunk-reply', term: 1, offset, nextOffset: offset + 3 });
    }
    expect(cluster.properties[0]).toBe(found);
  });

  it.each<[string, (sent: number) => number, boolean]>([
    ['one entry for every 8 messages', (sent) => Math.floor(sent / 8), true],
    ['one entry for every 50 messages', (sent) => Math.floor(sent / 50), false],
    ['many entries, and then none', (sent) => Math.min(sent, 500), false],
    ['the same entries again after losing them', (sent) => sent % 500, true],
  ])(`${names.BOUNDED_RESENDS}: a follower acknowledges %s`, (_, matchAfter, isRight) => {
    const cluster = quiet();
    for (let sent = 0; sent < 1_000; sent += 1) {
      cluster.states[0]!.matchIndex[3] = matchAfter(sent);
      cluster.send(0, 3, { type: 'append-entries', term: 1, entries: [noOp(1)] });
    }
    expect(cluster.properties[0]).toBe(isRight ? undefined : names.BOUNDED_RESENDS);
  });

  it(`${names.NO_LIVELOCK}: a follower keeps receiving snapshots but never installs one`, () => {
    const cluster = quiet();
    const snapshot = { lastIndex: 1, lastTerm: 1 };
    for (let count = 0; count < 60; count += 1) {
      cluster.nowMicros += 10;
      cluster.send(0, 3, { type: 'install-snapshot', term: 1, snapshot });
    }
    expect(new Set(cluster.properties)).toEqual(new Set([names.NO_LIVELOCK]));
  });

  it(`${names.STABLE_LEADER}: another node becomes leader, although nothing disturbs the leader`, () => {
    const cluster = quiet();
    cluster.elect(1, 2);
    cluster.nowMicros = 1_500;
    cluster.touch(0, { currentTerm: 2, role: 'follower', leader: 1 });
    expect(cluster.violations).toEqual([]);
    cluster.elect(0, 3);
    expect(cluster.properties).toEqual([names.STABLE_LEADER]);
  });

  it(`${names.RECONFIGURATION_COMPLETES}: a membership change is neither committed nor replaced`, () => {
    const cluster = quiet();
    Object.assign(cluster.states[0]!, { configurationIndex: 2 });
    for (const state of cluster.states) state.lastApplied = 1;
    cluster.nowMicros = 2_000;
    cluster.observer.atTheEnd!();
    expect(cluster.properties).toEqual([names.RECONFIGURATION_COMPLETES]);
  });

  it(`${names.BOUNDED_GROWTH}: a log is never compacted`, () => {
    const cluster = quiet();
    for (const state of cluster.states) state.lastApplied = 1;
    cluster.states[2]!.log = Array.from({ length: 1_300 }, () => noOp(1));
    cluster.nowMicros = 2_000;
    cluster.observer.atTheEnd!();
    expect(cluster.properties).toEqual([names.BOUNDED_GROWTH]);
  });
});
