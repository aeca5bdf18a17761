/** Reproduces the known defect in docs/reference/raft.md. The plan is saved because very few seeds trigger it. */
import { readFileSync } from 'node:fs';
import { runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { raftSwarm } from '../../src/raft/swarm.ts';

it("known defect: reordered replies make a leader's resends multiply", SLOW, () => {
  const { seed, plan } = JSON.parse(readFileSync(new URL('../golden/resend-storm.json', import.meta.url), 'utf8'));
  expect(runSeed(raftSwarm, seed, { plan }).violations[0]?.property).toBe('run/no-runaway');
});
