/** Checks that each demonstration makes its point regardless of the seed. */
import { runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { sized } from '../../../testing/test-kit.ts';
import { compare, DEMONSTRATIONS } from '../src/demonstrations/index.ts';

const SEEDS = Array.from({ length: sized(2, 5) }, (_, seed) => String(seed));

it.each(Object.entries(DEMONSTRATIONS))(
  '%s: the variants give different results for every seed',
  (_name, demonstration) => {
    for (const seed of SEEDS) {
      const results = compare(demonstration, (scenario) => runSeed(scenario, seed));
      const { 'consistency model': model, ...others } = demonstration.rows;
      const columns = results.map((result) =>
        Object.values(others)
          .map((row) => row(result))
          .join(),
      );
      if (model === undefined) expect(new Set(columns).size).toBe(results.length);
      // Only the first variant of these demonstrations waits for a majority.
      else expect(results.map((result) => model(result) === 'linearizable')).toEqual(results.map((_, at) => at === 0));
    }
  },
);

it('the `barksim learn` tables match the golden file', async () => {
  const tables = Object.entries(DEMONSTRATIONS).flatMap(([name, demonstration]) => {
    const results = compare(demonstration, (scenario) => runSeed(scenario, '1'));
    const rows = Object.entries(demonstration.rows).map(
      ([label, row]) => `  ${label}: ${results.map(row).join(' | ')}\n`,
    );
    return [`${name}: ${Object.keys(demonstration.variants).join(' | ')}\n`, ...rows];
  });
  await expect(tables.join('')).toMatchFileSnapshot('golden/demonstrations.txt');
});
