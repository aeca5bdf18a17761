import { NOBODY } from '@barksim/barkfs-nodes/raft';
import { describe, expect, it } from 'vitest';
import * as names from '../../src/raft/properties/property-names.ts';
import { FakeCluster, noOp, put } from './fake-view.ts';
import { committed } from './replicated-cluster.ts';

/** Returns a cluster in which node 1 acknowledged all entries and then booted with an empty disk. */
function withoutDisk(): FakeCluster {
  const cluster = committed(noOp(1), put(1, 1));
  cluster.disks[1] = { identity: undefined, hardState: undefined, snapshot: undefined, entries: [] };
  Object.assign(cluster.states[1]!, { isRetired: true, currentTerm: 0, leader: NOBODY, log: [] });
  cluster.observer.onBoot!(1);
  return cluster;
}

describe('a lost disk', () => {
  it(`${names.LOST_DISK_STAYS_OUT}: a node without an identity sends a message`, () => {
    const cluster = withoutDisk();
    cluster.disks[1]!.hardState = { currentTerm: 2, votedFor: -1 };
    cluster.send(1, 0, { type: 'pre-vote', term: 2, round: 1, granted: false });
    expect(cluster.properties).toEqual([names.LOST_DISK_STAYS_OUT]);
  });

  it(`${names.LOST_DISK_STAYS_OUT}: a node without an identity changes its term`, () => {
    const cluster = withoutDisk();
    cluster.touch(1, { isRetired: false, currentTerm: 2 });
    expect(cluster.properties).toEqual([names.LOST_DISK_STAYS_OUT]);
  });
});

it(`${names.PRE_VOTE_TERM_DURABLE}: a node takes part in a pre-vote before its term is durable`, () => {
  const cluster = new FakeCluster();
  Object.assign(cluster.view, { startedFaults: [] });
  cluster.send(0, 1, { type: 'pre-vote-request', term: 1, round: 1, lastLogIndex: 0, lastLogTerm: 0 });
  cluster.send(1, 0, { type: 'pre-vote', term: 1, round: 1, granted: false });
  expect(cluster.properties).toEqual([names.PRE_VOTE_TERM_DURABLE, names.PRE_VOTE_TERM_DURABLE]);
});
