/** Checks that each known bug is caught by its stored seed. `npm run zoo` measures how many seeds a search needs. */
import { runSeed, type PlantedBug, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { seedsBelow, StoredRuns, type Claim } from '../../../testing/stored-runs.ts';
import { sampled, sized } from '../../../testing/test-kit.ts';
import { scenarios } from '../src/catalog.ts';

const MAX_SEEDS = 5_000;
/** If this many seeds only violate unexpected properties, the expected check has stopped working. */
const MAX_MISJUDGED_SEEDS = 30;

interface FailingSeed {
  readonly scenario: string;
  readonly seed: number;
}

const seeds = new StoredRuns<FailingSeed>(new URL('golden/known-bugs.json', import.meta.url));
const swarms = scenarios.filter(({ name }) => name.endsWith('/swarm'));

function violatesExpectedProperty(swarm: Scenario, { id, expectedProperties }: PlantedBug): Claim<FailingSeed> {
  const unexpected: string[] = [];
  return {
    isShownBy({ seed }) {
      const property = runSeed(swarm, String(seed), { bug: id }).violations[0]?.property;
      if (property === undefined) return false;
      if (expectedProperties.includes(property)) return true;
      unexpected.push(property);
      if (unexpected.length < MAX_MISJUDGED_SEEDS) return false;
      throw new Error(`violates ${[...new Set(unexpected)].join(', ')}, but not ${expectedProperties.join(' or ')}`);
    },
    candidates: () => seedsBelow(MAX_SEEDS).map((seed) => ({ scenario: swarm.name, seed: Number(seed) })),
    controlOf: ({ seed }) => runSeed(swarm, String(seed)),
  };
}

describe.each(swarms.map((swarm) => [swarm.name, swarm] as const))('%s', (_name, swarm) => {
  // Raft's runs are much shorter.
  const bugs = sampled(swarm.bugs, swarm.name === 'raft/swarm' ? 10 : 2);
  it.for(bugs.map((bug) => [bug.id, bug] as const))('finds %s', async ([id, bug], context) => {
    const { seed } = await seeds.replay(context, id, violatesExpectedProperty(swarm, bug));
    if (bugs.indexOf(bug) % sized(10, 1) !== 0) return;
    // The report's plan reproduces the violation.
    const { plan, violations, fingerprint } = runSeed(swarm, String(seed), { bug: id });
    const again = runSeed(swarm, String(seed), { bug: id, plan: JSON.parse(JSON.stringify(plan)) });
    expect(again.violations).toEqual(violations);
    expect(again.fingerprint).toBe(fingerprint);
  });
});

it('golden/known-bugs.json only lists bugs that still exist', () => {
  const ids = swarms.flatMap(({ bugs }) => bugs.map(({ id }) => id));
  expect(Object.keys(seeds.read()).filter((id) => !ids.includes(id))).toEqual([]);
});
