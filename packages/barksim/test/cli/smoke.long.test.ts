/** Checks that each command works as a real process. `init` and `record` are covered by their own tests. */
import { beforeEach, expect, it } from 'vitest';
import { writeProject } from '../../../../testing/test-kit.ts';
import { barksim, parsed, spawnBarksim } from '../support/run-barksim.ts';
import { FAILING, saveFailure, writeTinyProject } from '../support/tiny-project.ts';

beforeEach(writeTinyProject);

it.each([
  ['list', 0, /^ticks \(tiny\.sim\.mjs\)$/m],
  ['run ticks --bug skips', 1, /^Replay: node .*main\.js replay barksim-failures/m],
  ['fuzz ticks --seeds 4', 0, /^ticks: 4 seeds, no failures\n/],
  ['explore raft/small --timers 1 --crashes 0', 0, /^raft\/small: all [\d,]+ states pass\n/],
  ['learn', 0, /^Exercise 1 of /],
  ['gallery', 0, /^Bugs in published packages\n/],
])('barksim %s exits with status %i', async (line, status, output) => {
  expect(await spawnBarksim(line.split(' '))).toMatchObject({ status, stdout: expect.stringMatching(output) });
});

it.each([
  ['replay', 1, 'Reproduced: same violation, same event, same fingerprint.'],
  ['shrink', 1, '.small.json'],
  ['debug', 0, 'counts ticks'],
  ['view', 0, 'ticks.seed-0.bug-skips.html'],
])('barksim %s reads a failure file written by another process', async (command, status, output) => {
  const ended = await spawnBarksim([command, await saveFailure()]);
  expect(ended).toMatchObject({ status, stdout: expect.stringContaining(output) });
});

it('barksim merge reads a shard written by another process', async () => {
  await barksim(['fuzz', ...FAILING, '--seeds', '1', '--no-shrink', '--shard', '1/1', '--out', 'job']);
  const stdout = expect.stringContaining('1 of 1 seed failed');
  expect(await spawnBarksim(['merge', 'job'])).toMatchObject({ status: 1, stdout });
});

it('barksim check reads a history from a pipe', async () => {
  const input = '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n';
  const stdout = expect.stringMatching(/^-: ok\n/);
  expect(await spawnBarksim(['check', '-'], { input })).toMatchObject({ status: 0, stdout });
});

it("with --json, a scenario file's console output goes to standard error", async () => {
  writeProject({ 'loud.sim.mjs': "console.log('loaded'); export { ticks } from './tiny.sim.mjs';" });
  const ended = await spawnBarksim(['run', 'loud.sim.mjs', '--json']);
  expect([parsed(ended).verdict, ended.stderr]).toEqual(['pass', 'loaded\n']);
});
