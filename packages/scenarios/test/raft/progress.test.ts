import type { Fault, Plan } from '@barksim/sim-core';
import { runSeed, SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { LEADER_ELECTED, PROGRESS } from '../../src/raft/properties/property-names.ts';
import { raftSteady } from '../../src/raft/steady.ts';

/** Returns a plan with these faults. Its deadlines assume that faults end at 6 s, even if they last longer. */
function planWith(faults: readonly Fault[]): Plan {
  return { ...runSeed(raftSteady, '1', { untilMicros: 1_000 }).plan, faults: [...faults] };
}

function propertyOf(fault: Fault): string | undefined {
  return runSeed(raftSteady, '1', { plan: planWith([fault]) }).violations[0]?.property;
}

describe('the deadlines after the last fault', () => {
  it(`${LEADER_ELECTED} fails if a majority stays down`, () => {
    expect(propertyOf({ kind: 'crash', nodes: [0, 1, 2], at: 2 * SECOND, until: 20 * SECOND })).toBe(LEADER_ELECTED);
  });

  it(`${PROGRESS} fails if no client can reach the leader`, () => {
    const groups = [
      [0, 1, 2, 3, 4],
      [5, 6, 7],
    ];
    expect(propertyOf({ kind: 'partition', groups, at: 2 * SECOND, until: 20 * SECOND })).toBe(PROGRESS);
  });

  it('hold if the same faults end in time', () => {
    expect(propertyOf({ kind: 'crash', nodes: [0, 1, 2], at: 2 * SECOND, until: 6 * SECOND })).toBeUndefined();
    expect(
      propertyOf({
        kind: 'partition',
        groups: [
          [0, 1, 2, 3, 4],
          [5, 6, 7],
        ],
        at: 2 * SECOND,
        until: 6 * SECOND,
      }),
    ).toBeUndefined();
  });
});
