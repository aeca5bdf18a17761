/** `barksim show`: each demonstration shows its point with any seed. */
import { expect, it } from 'vitest';
import { sampled } from '../../../test-kit.ts';
import { compare, DEMONSTRATIONS } from '../src/demonstrations/index.ts';
import { barksim } from './support/spawn-barksim.ts';

const SEEDS = sampled(['0', '1', '2', '3', '4'], 1);

it.each(Object.entries(DEMONSTRATIONS))('%s: the switch changes the result with each seed', (_name, demonstration) => {
  for (const seed of SEEDS) {
    const results = compare(demonstration, seed);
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
});

it('an unknown demonstration is an error that lists all', async () => {
  const { status, stderr } = await barksim(['show', 'everything']);
  expect(status).toBe(2);
  expect(stderr).toMatch(/^barksim: unknown demonstration "everything": expected one of cap, pacelc, .*\n$/);
});
