import { runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized } from '../../../testing/test-kit.ts';
import { incidents } from '../src/index.ts';

describe.each(incidents)('$id', ({ scenario, bug }) => {
  it('fails only when its faults are injected', () => {
    const { plan, verdict } = runSeed(scenario, '0', { bug });
    expect(verdict).not.toBe('pass');
    expect(runSeed(scenario, '0', { bug, plan: { ...plan, faults: [] } }).verdict).toBe('pass');
  });

  it('passes on several seeds when the bug is turned off', () => {
    for (let seed = 0; seed < sized(2, 10); seed += 1) expect(runSeed(scenario, String(seed)).violations).toEqual([]);
  });
});
