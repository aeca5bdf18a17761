/** Tests the parts of `barksim init` that need the CLI or the bundle. The `onboarding` package tests the rest. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { filesIn, sized, SLOW, workingDirectory, writeProject } from '../../../../../testing/test-kit.ts';
import { forOnboarding } from '../../../src/cli/onboarding-terminal.ts';
import { createTerminal, type Terminal } from '../../../src/output/terminal.ts';
import { COUNTER } from '../../support/counter-template.ts';
import { installPackages, VITEST_CONFIG } from '../../support/install-packages.ts';
import { barksim, parsed, spawnBarksim } from '../../support/run-barksim.ts';

function outputOfNode(...args: string[]): string {
  const env = { ...process.env, BARKSIM_SEEDS: String(sized(10, 200)) };
  return spawnSync(process.execPath, args, { cwd: workingDirectory(), env, encoding: 'utf8' }).stdout;
}

function terminalWith(typed: string, terminals: readonly string[]): Terminal {
  const open = (name: string): PassThrough =>
    Object.assign(new PassThrough(), { isTTY: terminals.includes(name), hasColors: () => false });
  const streams = { stdin: open('stdin').end(typed), stdout: open('stdout'), stderr: open('stderr') };
  return createTerminal(streams as unknown as NodeJS.Process, {}, 'barksim');
}

it('writes a test that passes', SLOW, async () => {
  writeProject({ 'package.json': { devDependencies: { barksim: '*', vitest: '*' } } });
  installPackages();
  const stdout = expect.stringContaining('npx vitest run sim/counter.test.ts');
  expect(await spawnBarksim(['init', '--yes'])).toMatchObject({ status: 0, stdout });
  expect(outputOfNode('node_modules/vitest/vitest.mjs', 'run', '--config', VITEST_CONFIG, 'sim')).toMatch(
    /Tests .*1 passed/,
  );
});

it.each([
  ['', 4, []],
  ['--example', 0, ['counter.sim.mjs', 'counter.test.js']],
  ['--cluster kv', 0, ['cluster.sim.mjs']],
  ['--devcontainer', 0, ['devcontainer.json']],
  ['--example --cluster kv', 2, []],
])('`init %s` in a library exits with status %i and writes %j', async (options, status, files) => {
  writeProject({ 'package.json': {}, 'lib/sum.js': '' });
  fs.writeFileSync(path.join(workingDirectory(), 'kv'), '', { mode: 0o755 });
  expect(await barksim(`init ${options}`.trim().split(' '))).toMatchObject({ status });
  expect([...filesIn('sim'), ...filesIn('.devcontainer')]).toEqual(files);
});

it.each([
  [['stdin', 'stderr'], true],
  [['stdin'], false],
  [['stderr'], false],
])('can ask if %j are terminals: %s', (terminals, canAsk) => {
  expect(forOnboarding(terminalWith('', terminals)).canAsk).toBe(canAsk);
});

it.each([
  ['y\n', true],
  [' YES \n', true],
  ['n\n', false],
  ['\n', false],
  ['', false],
])('reads the answer %j as %s', async (typed, isYes) => {
  expect(await forOnboarding(terminalWith(typed, [])).confirm('Run it?')).toBe(isYes);
});

it('runs fixed seeds and saved failures on pull requests, and new seeds every night', SLOW, async () => {
  writeProject({ 'package.json': {} });
  await barksim(['init']);
  // Save a failure, then fix the bug that caused it.
  const broken = "export default { ...correct, build: (plan) => correct.build(plan, 'answers-before-saving') };";
  writeProject({ 'sim/counter.sim.ts': COUNTER.replace('export default', 'const correct =') + broken });
  await barksim(['fuzz', 'counter', '--bail']);
  writeProject({ 'sim/counter.sim.ts': COUNTER });
  const workflow = fs.readFileSync(path.join(workingDirectory(), '.github/workflows/barksim.yml'), 'utf8');
  const argumentsFor = (event: string, runNumber: string): string[] => {
    const [, line] = new RegExp(`event_name == '${event}'.*\\n +run: .*? barksim (.*) --reporter github`).exec(
      workflow,
    )!;
    const env = { SCENARIO: 'counter', GITHUB_RUN_NUMBER: runNumber };
    return spawnSync('/bin/sh', ['-c', `echo ${line} --json`], { env, encoding: 'utf8' })
      .stdout.trim()
      .split(' ');
  };
  expect(argumentsFor('pull_request', '2')).toEqual(argumentsFor('pull_request', '1'));
  const pullRequest = parsed(await barksim(argumentsFor('pull_request', '1')));
  expect(pullRequest.seedsRun).toBe(100);
  expect(pullRequest.saved).toMatchObject([{ property: null }]);
  expect(workflow).toMatch(/--seeds 100 --bail --out .*\n.*\n +timeout-minutes: 15\n/);
  const night = await barksim([
    ...argumentsFor('schedule', '7'),
    '--bug',
    'answers-before-saving',
    '--bail',
    '--no-shrink',
  ]);
  expect(parsed(night).failures).toMatchObject([
    {
      property: 'linearizable',
      seed: expect.stringMatching(/^7\d{6}$/),
      file: expect.stringMatching(/^barksim-failures/),
    },
  ]);
  expect(workflow).toMatch(/path: \|\n +barksim-failures\n +sim\/failures\n$/);
});

it("bundles `barksim/prisma`, which replaces Prisma's native engine", SLOW, () => {
  writeProject({ 'node_modules/@prisma/client/package.json': { version: '5.22.0' } });
  installPackages();
  const script = 'process.dlopen(module, process.env.PRISMA_QUERY_ENGINE_LIBRARY); module.exports.version().version';
  expect(outputOfNode('--require', 'barksim/prisma', '--print', script)).toBe('5.22.0\n');
});
