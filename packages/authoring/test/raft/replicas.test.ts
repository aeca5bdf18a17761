/** A node's row in the page's log grid. */
import type { DurableView } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import type { RaftKitOptions, RaftView } from '../../src/entries/raft.ts';
import { replicaReader } from '../../src/raft/replicas.ts';
import { DISK, entries } from './scripted-cluster.ts';

const FOLLOWER: RaftView = { term: 3, role: 'follower' };

function rowOf(view: RaftView | undefined, disk: RaftKitOptions['disk'] = 'none', storedTerms: number[] = []) {
  const durable = { readCell: () => ({ term: 2, votedFor: 0, log: entries(...storedTerms) }) };
  const read = replicaReader({ group: 'n', view: (state) => state, disk });
  return read(view, durable as unknown as DurableView, ['n1', 'n2']);
}

it('a row only contains the fields that the view provides', () => {
  expect(rowOf(undefined)).toBeUndefined();
  expect(rowOf(FOLLOWER)).toStrictEqual(FOLLOWER);
});

it.each([
  [1, 'n2'],
  ['n2', 'n2'],
  [-1, null],
  [null, null],
])('the vote %j is shown as %j, next to the stored vote', (votedFor, vote) => {
  expect(rowOf({ ...FOLLOWER, votedFor }, DISK)).toEqual({ ...FOLLOWER, vote, stored: { term: 2, vote: 'n1' } });
});

it('entries of one term form a span', () => {
  const indexes = { firstIndex: 5, commitIndex: 6, snapshotIndex: 4 };
  const { log } = rowOf({ ...FOLLOWER, ...indexes, log: [...entries(1, 1), null, ...entries(3, 3)] })!;
  expect(log).toEqual({
    ...indexes,
    spans: [
      [1, 6],
      [null, 7],
      [3, 9],
    ],
  });
});

it.each([
  [[], 0, 0],
  [[1], 0, 1],
  [[1, 1, 1, 1, 1], 0, 2],
  [[1, 1, 2, 2], 0, 4],
  [[1, 1, 2, 2, 3], 0, 5],
  [[], 3, 3],
])('a disk with the terms %j and a snapshot up to %i has stored %i entries', (terms, covered, storedIndex) => {
  const disk = Object.assign({ snapshotIndex: () => covered }, DISK);
  expect(rowOf({ ...FOLLOWER, log: entries(1, 1, 2, 2, 3) }, disk, terms)!.log).toMatchObject({ storedIndex });
});
