/**
 * Every known bug is found with one fixed seed. `barksim zoo` measures how many seeds it takes.
 *
 * Run with `BARKSIM_REWRITE_GOLDEN=1` to search for the seeds again after a change of behavior. This takes minutes.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { runSeed, type PlantedBug, type Scenario } from '@barksim/sim-core';
import { afterAll, describe, expect, it } from 'vitest';
import { sampled } from '../../../test-kit.ts';
import { findScenario, scenarios } from '../src/catalog.ts';

interface KnownSeed {
  readonly scenario: string;
  readonly seed: number;
}

const GOLDEN = new URL('./golden/known-bugs.json', import.meta.url);
const isRewriting = process.env['BARKSIM_REWRITE_GOLDEN'] === '1';
const MAX_SEEDS = 5_000;

const seeds: Record<string, KnownSeed> = JSON.parse(readFileSync(GOLDEN, 'utf8'));
const swarms = scenarios.filter(({ name }) => name.endsWith('/swarm'));

/** Returns the first seed of the swarm that shows the bug, or of another scenario if the swarm does not show it. */
function findSeed(swarm: Scenario, bug: PlantedBug): KnownSeed {
  const family = swarm.name.slice(0, swarm.name.indexOf('/') + 1);
  const others = scenarios.filter(
    ({ name, bugs }) => name.startsWith(family) && name !== swarm.name && bugs.includes(bug),
  );
  for (const scenario of [swarm, ...others]) {
    for (let seed = 0; seed < MAX_SEEDS; seed += 1) {
      if (runSeed(scenario, `${seed}`, { bug: bug.id }).verdict === 'violation')
        return { scenario: scenario.name, seed };
    }
  }
  throw new Error(`no scenario shows ${bug.id} within ${MAX_SEEDS} seeds`);
}

afterAll(() => {
  if (!isRewriting) return;
  const known = swarms.flatMap(({ bugs }) => bugs.filter(({ id }) => id in seeds));
  const lines = known.map(({ id }) => `  "${id}": ${JSON.stringify(seeds[id])}`);
  writeFileSync(GOLDEN, `{\n${lines.join(',\n')}\n}\n`);
});

describe.each(swarms.map((swarm) => [swarm.name, swarm] as const))('%s', (_name, swarm) => {
  it.each(swarm.bugs.map((bug) => [bug.id, bug] as const))(
    'finds %s',
    (id, bug) => {
      if (isRewriting) seeds[id] = findSeed(swarm, bug);
      const known = seeds[id];
      if (known === undefined) throw new Error(`${id} has no seed: run this test with BARKSIM_REWRITE_GOLDEN=1`);
      const report = runSeed(findScenario(known.scenario)!, `${known.seed}`, { bug: id });
      expect(bug.expectedProperties).toContain(report.violations[0]?.property);
      if (!sampled(swarm.bugs, 10).includes(bug)) return;
      // The report's plan reproduces the violation.
      const again = runSeed(findScenario(known.scenario)!, `${known.seed}`, {
        bug: id,
        plan: JSON.parse(JSON.stringify(report.plan)),
      });
      expect(again.violations).toEqual(report.violations);
      expect(again.fingerprint).toBe(report.fingerprint);
    },
    isRewriting ? 600_000 : undefined,
  );
});
