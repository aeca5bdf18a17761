import { runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized, SLOW } from '../../../../testing/test-kit.ts';
import { raftScenarios } from '../../src/raft/index.ts';
import { raftSwarm } from '../../src/raft/swarm.ts';

const MAX_SEEDS = 20;
const SEEDS = sized(3, MAX_SEEDS);

describe.each(raftScenarios.map((scenario) => [scenario.name, scenario] as const))('%s', (_name, scenario) => {
  it(`passes ${SEEDS} seeds and reaches its expected coverage`, SLOW, () => {
    const covered = new Set<string>();
    // The swarm needs a few hundred seeds; see below.
    const expected = scenario === raftSwarm ? [] : scenario.expectedCoverage;
    const missing = (): string[] => expected.filter((name) => !covered.has(name));
    for (let seed = 0; seed < SEEDS || (seed < MAX_SEEDS && missing().length > 0); seed += 1) {
      const report = runSeed(scenario, `quiet ${seed}`);
      expect(report.violations, `seed 'quiet ${seed}'`).toEqual([]);
      expect(report.verdict).toBe('pass');
      for (const name of Object.keys(report.coverage)) covered.add(name);
    }
    expect(missing()).toEqual([]);
  });

  it('throws on an unknown bug', () => {
    expect(() => runSeed(scenario, '1', { bug: 'Z99' })).toThrow(/Z99/);
  });
});

describe('raft/swarm', () => {
  it('reaches its expected coverage within 300 seeds', SLOW, () => {
    const missing = new Set(raftSwarm.expectedCoverage);
    for (let seed = 0; seed < 300 && missing.size > 0; seed += 1) {
      for (const name of Object.keys(runSeed(raftSwarm, `coverage ${seed}`).coverage)) missing.delete(name);
    }
    expect([...missing]).toEqual([]);
  });

  it('does not require progress in runs that end before the deadlines', () => {
    for (let seed = 0; seed < sized(3, 10); seed += 1) {
      expect(runSeed(raftSwarm, `short ${seed}`, { untilMicros: 6_500_000 }).violations).toEqual([]);
    }
  });

  it('passes when the run is longer than its default duration', SLOW, () => {
    expect(runSeed(raftSwarm, 'long', { untilMicros: 30_000_000 }).violations).toEqual([]);
  });
});
