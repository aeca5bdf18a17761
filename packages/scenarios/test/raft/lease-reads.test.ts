import { runSeed, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized, SLOW } from '../../../../testing/test-kit.ts';
import { driftBoundPpm } from '../../src/raft/drift-bound.ts';
import { makeRaftLeaseReads } from '../../src/raft/lease-reads.ts';

const withSkew = makeRaftLeaseReads(true);
const withoutSkew = makeRaftLeaseReads(false);
const SEEDS = sized(20, 200);

/** Returns the violated properties. Runs end when the faults do. */
const findViolations = (scenario: Scenario, seeds: number, bug?: string): string[] => {
  const found: string[] = [];
  for (let seed = 0; seed < seeds; seed += 1) {
    const { violations } = runSeed(scenario, `${seed}`, {
      untilMicros: 6_000_000,
      ...(bug === undefined ? {} : { bug }),
    });
    if (violations.length > 0) found.push(violations[0]!.property);
  }
  return found;
};

describe('lease reads (dissertation 6.4.1)', () => {
  it('fail on drifting clocks if leases do not allow for drift (Q7)', () => {
    const found = findViolations(withSkew, 3, 'Q7');
    expect(found).not.toEqual([]);
    // The lease overlaps the next leader's term, even if no read is stale.
    expect(['raft/C3-lease-exclusive', 'raft/C3-reads-confirmed']).toEqual(expect.arrayContaining([...new Set(found)]));
  });

  it(`are correct on accurate clocks even with this bug, over ${SEEDS} seeds`, SLOW, () => {
    expect(findViolations(withoutSkew, SEEDS, 'Q7')).toEqual([]);
  });

  it('are correct without the bug, with and without clock drift', SLOW, () => {
    expect(findViolations(withSkew, SEEDS / 4)).toEqual([]);
    expect(findViolations(withoutSkew, SEEDS / 4)).toEqual([]);
  });
});

describe('driftBoundPpm', () => {
  const drift = (driftPpm: number) => ({ kind: 'clock-drift', nodes: [0], driftPpm, at: 0, until: 1 }) as const;

  it('returns how much the fastest clock gains on the slowest', () => {
    expect(driftBoundPpm([], [])).toBe(0);
    expect(driftBoundPpm([{ driftPpm: -200_000 }, { driftPpm: 200_000 }, {}], [])).toBe(500_000);
  });

  it('adds up drifts with the same sign, within the engine limits', () => {
    expect(driftBoundPpm([{ driftPpm: 100_000 }], [drift(100_000), drift(-500_000)])).toBe(1_400_000);
    expect(driftBoundPpm([], [drift(1_900_000), drift(1_900_000)])).toBe(2_000_000);
  });
});
