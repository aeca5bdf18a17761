/** Each demonstration shows its point with any seed. */
import { runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { sampled } from '../../../test-kit.ts';
import { compare, DEMONSTRATIONS } from '../src/demonstrations/index.ts';

const SEEDS = sampled(['0', '1', '2', '3', '4'], 1);

it.each(sampled(Object.entries(DEMONSTRATIONS), 4))(
  '%s: the switch changes the result with each seed',
  (_name, demonstration) => {
    for (const seed of SEEDS) {
      const results = compare(demonstration, (scenario) => runSeed(scenario, seed));
      const { 'all answers are': model, ...others } = demonstration.rows;
      const columns = results.map((result) =>
        Object.values(others)
          .map((row) => row(result))
          .join(),
      );
      if (model === undefined) expect(new Set(columns).size).toBe(results.length);
      // Only the first position of these switches asks a majority.
      else expect(results.map((result) => model(result) === 'linearizable')).toEqual(results.map((_, at) => at === 0));
    }
  },
);
