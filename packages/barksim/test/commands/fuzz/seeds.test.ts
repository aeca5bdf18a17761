/** Tests the options that select a campaign's seeds, and its progress output. */
import { performance } from 'node:perf_hooks';
import { beforeEach, expect, it, vi } from 'vitest';
import { barksim, parsed } from '../../support/run-barksim.ts';
import { FAILING, writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

it.each([
  ['--seeds 5..9 --bail', { seedsRun: 1, endedBy: 'bail', failures: [{ seed: '5' }] }],
  ['--seeds 2 --shard 2/2 --out a', { seedsRun: 1, endedBy: 'seeds', failures: [{ seed: '1' }] }],
  ['--time 1us', { seedsRun: 1, endedBy: 'time' }],
])('%s gives %j', async (options, result) => {
  expect(parsed(await barksim(['fuzz', ...FAILING, '--no-shrink', '--json', ...options.split(' ')]))).toMatchObject(
    result,
  );
});

it('prints its progress to standard error once time has passed', async () => {
  let nowMillis = performance.now();
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMillis += 2_000));
  const { stdout, stderr } = await barksim(['fuzz', 'ticks', '--seeds', '3', '--seed-time', '1h']);
  expect(stderr).toMatch(/^\d of 3 seeds, 0 failures, \d+s/m);
  expect(stdout).toMatch(/^ticks: 3 seeds, no failures/);
});
