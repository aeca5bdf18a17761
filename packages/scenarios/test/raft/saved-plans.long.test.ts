/** Replays `raft/swarm` plans that very few seeds produce. */
import { readFileSync } from 'node:fs';
import { runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { raftSwarm } from '../../src/raft/swarm.ts';

function firstViolationOf(name: string): string | undefined {
  const { seed, plan } = JSON.parse(readFileSync(new URL(`../golden/${name}.json`, import.meta.url), 'utf8'));
  return runSeed(raftSwarm, seed, { plan }).violations[0]?.property;
}

// See docs/reference/raft.md.
it("known defect: reordered replies make a leader's resends multiply", () => {
  expect(firstViolationOf('resend-storm')).toBe('run/no-runaway');
});

it("a slow follower isn't overdue for an election while its timeout waits behind other events", () => {
  expect(firstViolationOf('slow-follower')).toBeUndefined();
});
