import { MILLISECOND, runSeed, SECOND, type Fault, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { raftCrashStorm } from '../../src/raft/repeated-faults.ts';
import { DEFAULT_RAFT_SETTINGS } from '../../src/raft/settings.ts';

/** The leader crashes repeatedly, at different points in its handlers. */
const CRASHES: readonly Fault[] = Array.from({ length: 24 }, (_, count): Fault => {
  const at = 400 * MILLISECOND + count * 220 * MILLISECOND;
  return {
    kind: 'call-fault',
    nodes: ['leader'],
    action: count % 2 === 0 ? 'kill' : 'crash',
    occurrence: 1 + (count % 11),
    durationMicros: 150 * MILLISECOND,
    at,
    until: at + 150 * MILLISECOND,
  };
});

const FAILING_WRITES: readonly Fault[] = [
  { kind: 'disk-errors', operation: 'write', nodes: [0, 1], ppm: 30_000, at: 300 * MILLISECOND, until: 5 * SECOND },
  {
    kind: 'disk-errors',
    operation: 'write',
    nodes: ['leader'],
    ppm: 200_000,
    at: 2 * SECOND,
    until: 2_300 * MILLISECOND,
  },
  { kind: 'disk-full', nodes: ['leader'], at: 3_500 * MILLISECOND, until: 3_900 * MILLISECOND },
];

/** The same scenario with an observer that ignores aborted handlers. */
const withoutAfterAbort: Scenario = {
  ...raftCrashStorm,
  build(plan, bug) {
    const world = raftCrashStorm.build(plan, bug);
    return {
      ...world,
      observer: (view, report) => Object.assign(world.observer!(view, report), { afterAbort: undefined }),
    };
  },
};

function runSeeds(scenario: Scenario, faults: readonly Fault[]): { violated: Set<string>; reached: Set<string> } {
  const violated = new Set<string>();
  const reached = new Set<string>();
  for (let seed = 0; seed < 12; seed += 1) {
    const report = runSeed(scenario, `half ${seed}`, { plan: { settings: DEFAULT_RAFT_SETTINGS, faults } });
    for (const { property } of report.violations) violated.add(property);
    for (const name of Object.keys(report.coverage)) reached.add(name);
  }
  return { violated, reached };
}

describe('with aborted handlers, the Raft properties', () => {
  it.each([
    ['crashes within a handler', CRASHES, 'effect/call-fault'],
    ['write errors', FAILING_WRITES, 'node/stopped-by-disk-error'],
  ])('hold despite %s', (_, faults, effect) => {
    const { violated, reached } = runSeeds(raftCrashStorm, faults);
    expect([...violated]).toEqual([]);
    expect([...reached]).toContain(effect);
  });

  it('report false violations if the observer ignores `afterAbort`', () => {
    expect([...runSeeds(withoutAfterAbort, CRASHES).violated].length).toBeGreaterThan(0);
  });
});
