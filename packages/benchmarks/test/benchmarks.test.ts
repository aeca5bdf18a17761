import { describe, expect, it } from 'vitest';
import { FAULT_DEFINITIONS, runSeed, SECOND } from '@barksim/sim-core';
import { makeRaftBench } from '@barksim/scenarios';
import { measureClusterSizes } from '../src/speed/cluster-size.ts';
import { withoutProperties } from '../src/speed/engine-cases.ts';
import { measureFaultCosts } from '../src/speed/fault-costs.ts';
import { measureLargeCluster } from '../src/speed/large-cluster.ts';
import { ring } from '../src/speed/ring.ts';
import { measure } from '../src/stopwatch.ts';

describe('the measured scenarios', () => {
  it('have faults, but no violation', () => {
    for (const seed of ['1', '2', '3']) {
      const report = runSeed(makeRaftBench(10 * SECOND), seed, { untilMicros: 10 * SECOND });
      expect(report.verdict).toBe('pass');
      expect(report.faultsFired.length).toBeGreaterThan(0);
      expect(report.coverage['network/lost']).toBeGreaterThan(0);
      expect(report.coverage['network/duplicated']).toBeGreaterThan(0);
    }
  });

  it('give the same run with and without properties', () => {
    const scenario = makeRaftBench(5 * SECOND);
    const options = { untilMicros: 5 * SECOND };
    expect(runSeed(withoutProperties(scenario), '4', options).fingerprint).toBe(
      runSeed(scenario, '4', options).fingerprint,
    );
  });

  it('include a ring without faults', () => {
    const report = runSeed(ring, '5', { untilMicros: SECOND });
    expect(report.coverage).toEqual({});
    expect(report.events).toBeGreaterThan(100_000);
  });
});

describe('measureFaultCosts', () => {
  it('measures every family of faults, and faults that have ended', () => {
    const costs = measureFaultCosts(1, 2 * SECOND);
    const families = [...new Set(FAULT_DEFINITIONS.map(({ family }) => family))];
    expect(costs.map(({ name }) => name).slice(0, 2)).toEqual(['no faults', 'all but load, ended after 200 ms']);
    expect(
      costs
        .map(({ name }) => name)
        .slice(2)
        .toSorted(),
    ).toEqual(families.toSorted());
    for (const { nanosPerEvent } of costs) expect(nanosPerEvent).toBeGreaterThan(0);
  });
});

describe('measureClusterSizes', () => {
  it('measures each size', () => {
    const figures = measureClusterSizes([5, 20], 1, 1_000);
    expect(figures.map(({ nodes }) => nodes)).toEqual([5, 20]);
    for (const { constructionMillis, nanosPerEvent } of figures)
      expect(Math.min(constructionMillis, nanosPerEvent)).toBeGreaterThan(0);
  });
});

describe('measureLargeCluster', () => {
  it('loses chunk servers, and replaces their replicas', () => {
    const size = { chunkServerCount: 12, chunkCount: 40, lostServerCount: 2 };
    expect(measureLargeCluster(size, 1.2).events).toBeGreaterThan(1_000);
    expect(() => measureLargeCluster({ ...size, lostServerCount: 10 }, 1.2)).toThrow('replication-restored');
  });
});

describe('measure', () => {
  it('runs the cases in turns, and ignores the warm-up', () => {
    const order: string[] = [];
    const amounts = (name: string) => (turn: number) => {
      order.push(`${name}${turn}`);
      return 10;
    };
    const [a, b] = measure(
      [
        { name: 'a', run: amounts('a') },
        { name: 'b', run: amounts('b') },
      ],
      1,
      2,
    );
    expect(order).toEqual(['a0', 'b0', 'a1', 'b1', 'a2', 'b2']);
    expect(a?.samples.length).toBe(2);
    expect(b?.best).toBeGreaterThanOrEqual(b?.median as number);
  });
});
