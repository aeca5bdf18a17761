/**
 * Checks that each known bug is caught by its saved seed. `npm run zoo` measures how many seeds a search needs.
 *
 * After a behavior change, run `npm run test:long -- known-bugs -u` to find new seeds. This takes several minutes.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runSeed, type PlantedBug, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { isUpdatingSnapshots, sampled, sized } from '../../../testing/test-kit.ts';
import { findScenario, scenarios } from '../src/catalog.ts';
import { knownBugsPage, type KnownSeed } from './known-bugs-page.ts';

const GOLDEN = fileURLToPath(new URL('./golden/known-bugs.json', import.meta.url));
const HARMS = fileURLToPath(new URL('./golden/known-harm.json', import.meta.url));
const PAGE = fileURLToPath(new URL('../../../docs/internals/known-bugs.md', import.meta.url));
const MAX_SEEDS = 5_000;

const seeds: Record<string, KnownSeed> = JSON.parse(readFileSync(GOLDEN, 'utf8'));
const swarms = scenarios.filter(({ name }) => name.endsWith('/swarm'));

/** Returns the first seed that exposes the bug, trying the swarm before the protocol's other scenarios. */
function findSeed(swarm: Scenario, bug: PlantedBug): KnownSeed {
  const family = swarm.name.slice(0, swarm.name.indexOf('/') + 1);
  const others = scenarios.filter(
    ({ name, bugs }) => name.startsWith(family) && name !== swarm.name && bugs.some(({ id }) => id === bug.id),
  );
  for (const scenario of [swarm, ...others]) {
    for (let seed = 0; seed < MAX_SEEDS; seed += 1) {
      if (runSeed(scenario, `${seed}`, { bug: bug.id }).verdict === 'violation')
        return { scenario: scenario.name, seed };
    }
  }
  throw new Error(`no scenario shows ${bug.id} within ${MAX_SEEDS} seeds`);
}

describe.each(swarms.map((swarm) => [swarm.name, swarm] as const))('%s', (_name, swarm) => {
  // Raft's runs are much shorter.
  const bugs = sampled(swarm.bugs, swarm.name === 'raft/swarm' ? 20 : 2);
  it.for(bugs.map((bug) => [bug.id, bug] as const))('finds %s', ([id, bug], context) => {
    if (isUpdatingSnapshots(context)) seeds[id] = findSeed(swarm, bug);
    const known = seeds[id];
    if (known === undefined) throw new Error(`${id} has no seed: run this test with -u`);
    const report = runSeed(findScenario(known.scenario)!, `${known.seed}`, { bug: id });
    expect(bug.expectedProperties).toContain(report.violations[0]?.property);
    if (bugs.indexOf(bug) % sized(10, 1) !== 0) return;
    // The report's plan reproduces the violation.
    const again = runSeed(findScenario(known.scenario)!, `${known.seed}`, {
      bug: id,
      plan: JSON.parse(JSON.stringify(report.plan)),
    });
    expect(again.violations).toEqual(report.violations);
    expect(again.fingerprint).toBe(report.fingerprint);
  });
});

it('golden/known-bugs.json and its page only list bugs that still exist', async () => {
  const known = swarms.flatMap(({ bugs }) => bugs.filter(({ id }) => id in seeds));
  const lines = known.map(({ id }) => `  "${id}": ${JSON.stringify(seeds[id])}`);
  await expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot(GOLDEN);
  await expect(knownBugsPage(swarms, seeds, JSON.parse(readFileSync(HARMS, 'utf8')))).toMatchFileSnapshot(PAGE);
});
