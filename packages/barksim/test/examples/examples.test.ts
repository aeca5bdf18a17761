/** Tests the projects in `examples`. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { seedsBelow, StoredRuns } from '../../../../testing/stored-runs.ts';
import { IS_NIGHTLY, SLOW, workingDirectory } from '../../../../testing/test-kit.ts';
import { installPackages, VITEST_CONFIG } from '../support/install-packages.ts';
import { barksim, failureFilesIn, parsed } from '../support/run-barksim.ts';
import { typeErrors } from '../support/type-errors.ts';

const EXAMPLES = fileURLToPath(new URL('../../../../examples', import.meta.url));

/** A failing seed for each of the counter's bugs. */
const seeds = new StoredRuns<string>(new URL('golden/counter-seeds.json', import.meta.url));

beforeEach(installPackages);

function copyExample(name: string): void {
  const isSource = (file: string): boolean => !/node_modules|failures/.test(path.relative(EXAMPLES, file));
  fs.cpSync(path.join(EXAMPLES, name), workingDirectory(), { recursive: true, filter: isSource });
}

function runVitest(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): { status: number | null; output: string } {
  const command = ['node_modules/.bin/vitest', 'run', '--config', VITEST_CONFIG, ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    cwd: workingDirectory(),
    env: { PATH: process.env['PATH'], NO_COLOR: '1', ...env },
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
}

function fingerprintIn(folder: string): string {
  const [file] = failureFilesIn(folder) as [string];
  return (JSON.parse(fs.readFileSync(path.join(workingDirectory(), folder, file), 'utf8')) as Run).fingerprint;
}

interface Run {
  readonly fingerprint: string;
}

it('the protocols survive all faults, and their bugs are found', SLOW, () => {
  copyExample('protocols');
  const passed = { status: 0, output: expect.stringMatching(/Tests +\d+ passed/) };
  expect(runVitest(['protocols.test.ts'])).toMatchObject(passed);
});

// This comes before the other tests that use these seeds, because it renews them.
it.for(['no-fsync', 'ignores-votes'])('the counter hands out a number twice with %s', SLOW, async (bug, context) => {
  copyExample('counter');
  async function isShownBy(seed: string): Promise<boolean> {
    const { stdout } = await barksim(['run', 'counter', '--bug', bug, '--seed', seed]);
    return /^Violated: results are unique/m.test(stdout);
  }
  await seeds.replay(context, bug, { isShownBy, candidates: () => seedsBelow(300) });
});

it("the counter's own tests pass", SLOW, () => {
  copyExample('counter');
  const seed = seeds.read()['ignores-votes']!;
  // Outside the nightly run, `npm run compare-nodes` fuzzes the correct counter.
  const ended = IS_NIGHTLY ? runVitest([]) : runVitest(['-t', 'a leader must ask'], { BARKSIM_SEED: seed });
  expect(ended).toMatchObject({ status: 0, output: expect.stringMatching(/Tests +\d+ passed/) });
});

const SEARCHES = [
  ['two-phase-commit', 'answers-before-saving', 12],
  ['paxos', 'ignores-votes', 13],
  ['lamport-mutex', 'ignores-ties', 13],
] as const;

it.each(SEARCHES)('an exhaustive search of %s finds %s after %i events', SLOW, async (name, bug, events) => {
  copyExample('protocols');
  const result = parsed(await barksim(['explore', `sim/${name}.sim.ts`, '--bug', bug, '--json']));
  expect(result).toMatchObject({ violation: { events, isConfirmed: true } });
});

it('an exhaustive search of two-phase commit completes', SLOW, async () => {
  copyExample('protocols');
  expect(await barksim(['explore', 'sim/two-phase-commit.sim.ts'])).toMatchObject({ status: 0 });
});

it('counter gives the same run with fuzz, run, replay and vitest', SLOW, async () => {
  copyExample('counter');
  const seed = seeds.read()['ignores-votes']!;
  const options = ['--bug', 'ignores-votes', '--json'];
  const { failures } = parsed(
    await barksim(['fuzz', 'counter', '--seeds', `${seed}..${seed}`, '--no-shrink', ...options]),
  );
  const run = parsed(await barksim(['run', 'counter', '--seed', seed, '--out', 'run', ...options])) as Run;
  const replay = parsed(await barksim(['replay', failures[0].file, '--json'])) as Run;
  const test = `
    import { simTest } from 'barksim/vitest';
    import counter from './counter.sim.ts';
    simTest('fails', counter, { bug: 'ignores-votes', shrink: false, failures: 'vitest' });
  `;
  fs.writeFileSync(path.join(workingDirectory(), 'sim/fails.test.ts'), test);
  expect(runVitest(['fails.test.ts'], { BARKSIM_SEED: seed })).toMatchObject({ status: 1 });
  expect([fingerprintIn('sim/failures'), replay.fingerprint, fingerprintIn('vitest')]).toEqual(
    Array(3).fill(run.fingerprint),
  );
});

it.each([
  [[], 'cannot run go (ENOENT): expected Go'],
  [['3.5.0'], 'unknown etcd/raft version 3.5.0: expected 3.7.0 or 3.6.0'],
])('building etcd-raft with the arguments %j and no Go installed explains the problem', (args, message) => {
  const build = path.join(EXAMPLES, 'etcd-raft/build.js');
  const ended = spawnSync(process.execPath, [build, ...args], { env: { PATH: workingDirectory() }, encoding: 'utf8' });
  expect(ended).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
});

it('the etcd-raft scenario has no type errors', SLOW, () => {
  copyExample('etcd-raft');
  expect(typeErrors()).toBe('');
});
