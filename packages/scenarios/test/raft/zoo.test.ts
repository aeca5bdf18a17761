import { runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import * as propertyNames from '../../src/raft/properties/property-names.ts';
import { serverKit } from '../../src/raft/cluster.ts';
import { raftScenarios } from '../../src/raft/index.ts';
import { raftFigure8 } from '../../src/raft/figure-8.ts';
import { raftZoo } from '../../src/raft/zoo/index.ts';

describe('the Raft zoo', () => {
  it('replaces one rule or wraps the program for each bug', () => {
    for (const { replaces, wrap } of raftZoo) expect(replaces).toHaveLength(wrap === undefined ? 1 : 0);
  });

  it('has unique ids and only refers to properties that exist', () => {
    const ids = raftZoo.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
    const known = new Set<string>([
      ...Object.values(propertyNames),
      ...serverKit(() => undefined).propertyNames!,
      'node/no-exception',
    ]);
    expect(
      raftZoo.filter(
        ({ expectedProperties }) =>
          expectedProperties.length === 0 || !expectedProperties.every((property) => known.has(property)),
      ),
    ).toEqual([]);
  });

  it('catches R1 in the figure 8 scenario', () => {
    const isFound = [...Array(40).keys()].some(
      (seed) => runSeed(raftFigure8, `${seed}`, { bug: 'R1' }).verdict === 'violation',
    );
    expect(isFound).toBe(true);
  });

  it('contains every bug that a scenario lists', SLOW, () => {
    for (const scenario of raftScenarios) {
      for (const { id } of scenario.bugs) {
        expect(() => runSeed(scenario, '1', { bug: id, untilMicros: 1_000 })).not.toThrow();
      }
    }
  });
});
