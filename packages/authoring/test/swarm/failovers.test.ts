import { SECOND, type RandomStream } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { drawFailovers, failoverMicrosFor } from '../../src/random-faults/failovers.ts';
import type { FaultTargets } from '../../src/random-faults/fault-targets.ts';

/** Always draws the maximum number and length of outages. */
function highest(isLikely: boolean): RandomStream {
  return { next: () => 0, int: (_low, high) => high, pick: (items) => items[0]!, chance: () => isLikely };
}

/** Faults must spare node 2. */
function targets(seconds: number): FaultTargets {
  return {
    replicated: [
      [0, 1, 2],
      [3, 4],
    ],
    servers: [0, 1, 3, 4],
    endMicros: seconds * SECOND,
  } as unknown as FaultTargets;
}

it.each([
  [0, 0, 1],
  [1, 1, 0],
  [2, 3, 4],
  [4, 0, 1],
])('turn %i stops node %i, and then node %i of the same set', (turn, first, second) => {
  expect(drawFailovers(highest(true), turn, ['crash'], targets(40))).toEqual([
    { kind: 'crash', nodes: [first], at: 3 * SECOND, until: 20 * SECOND },
    { kind: 'crash', nodes: [second], at: 23 * SECOND, until: 40 * SECOND },
  ]);
});

const PARTITION = { kind: 'partition', groups: [[0], [1, 2]], at: 600_000, until: 4 * SECOND };

it('a member that keeps its clients may crash halfway through its partition, if crashes are allowed', () => {
  const crash = { kind: 'crash', nodes: [0], at: 2_300_000, until: 4 * SECOND };
  expect(drawFailovers(highest(true), 0, ['partition', 'crash'], targets(4))).toEqual([PARTITION, crash]);
  expect(drawFailovers(highest(true), 0, ['partition'], targets(4))).toEqual([PARTITION]);
});

it('the clients may join the other members instead', () => {
  expect(drawFailovers(highest(false), 0, ['partition', 'crash'], targets(4))).toEqual([
    { ...PARTITION, othersJoin: 1 },
  ]);
});

it('failovers need three times the longest timeout, and at least five seconds', () => {
  expect([failoverMicrosFor([SECOND, 4 * SECOND]), failoverMicrosFor([SECOND])]).toEqual([12 * SECOND, 5 * SECOND]);
});
