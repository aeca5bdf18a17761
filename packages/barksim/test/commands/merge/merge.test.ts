import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { trapModules } from '@barksim/sim-core';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { filesIn, SLOW, temporaryFolder, workingDirectory, writeProject } from '../../../../../testing/test-kit.ts';
import { barksim, parsed, spawnBarksim } from '../../support/run-barksim.ts';
import { FAILING, readProjectFile, writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

const CAMPAIGN = ['fuzz', ...FAILING, '--seeds', '6', '--no-shrink'];

it('reports the same result as an unsharded campaign', async () => {
  for (const shard of ['1/2', '2/2']) {
    const ended = await barksim([...CAMPAIGN, '--shard', shard, '--out', `job-${shard[0]}`]);
    expect(ended.status).toBe(1);
  }
  const merged = await barksim(['merge', 'job-1', 'job-2', '--json']);
  const whole = await barksim([...CAMPAIGN, '--json']);
  expect(merged.status).toBe(1);
  const { failures, wallMillis: _wall, eventsPerSecond: _rate, workers: _workers, ...rest } = parsed(merged);
  expect(parsed(whole)).toMatchObject(rest);
  expect(failures.map(({ file }: { file: string }) => path.dirname(file))).toEqual([
    'job-1',
    'job-2',
    'job-1',
    'job-2',
    'job-1',
    'job-2',
  ]);
});

it('reports the findings of the other shards if one is missing', SLOW, async () => {
  await barksim([...CAMPAIGN, '--shard', '1/2', '--out', 'a']);
  fs.mkdirSync(path.join(workingDirectory(), 'b'));
  const { status, stdout } = await barksim(['merge', 'a', 'b', '--reporter', 'github']);
  expect(status).toBe(1);
  expect(stdout).toContain('3 of 3 seeds failed');
  expect(stdout).toMatch(/Results are missing:\n {2}no shards in b; .*\n {2}missing shards 2\/2; pass every/);
  expect(stdout).toMatch(/^::error .*missing shards 2\/2/m);
});

it('exits with 2 if a shard is missing and the others pass', async () => {
  await barksim(['fuzz', 'ticks', '--seeds', '2', '--shard', '1/2', '--out', 'a']);
  const stdout = expect.stringContaining('incomplete after 1 seed, because results are missing');
  expect(await barksim(['merge', 'a'])).toMatchObject({ status: 2, stdout });
});

it('reports the failures of a campaign with other options, and the commands that reproduce them', SLOW, async () => {
  const [failure] = parsed(await barksim([...CAMPAIGN, '--shard', '1/1', '--out', 'a', '--json'])).failures;
  await barksim(['fuzz', 'ticks', '--seeds', '2', '--shard', '1/1', '--out', 'b']);
  const merged = await barksim(['merge', 'a', 'b', '--json']);
  expect(merged.status).toBe(1);
  expect(parsed(merged)).toMatchObject({ seedsRun: 2, missing: [expect.stringContaining('the totals leave out')] });
  expect(parsed(merged).failures[0]).toEqual(failure);
  expect((await barksim(['merge', 'a', 'b'])).stdout).toContain(' 6 seeds failed');
});

it('a shard resumes with the same command, but not after its code or options change', SLOW, async () => {
  const command = [...CAMPAIGN, '--shard', '1/1', '--out', 'a'];
  await barksim([...command, '--reporter', 'json=result.json', '--reporter', 'junit=result.xml']);
  writeProject({ 'fuzz.log': 'output' });
  expect(await barksim(command)).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('6 of 6 seeds failed'),
    stderr: 'barksim: resuming the shard in a after 6 seeds\n',
  });
  expect((await barksim([...command, '--bail'])).stderr).not.toContain('resuming');
  expect((await barksim(['merge', 'a'])).stdout).toContain('differs from a newer campaign in --bail');
  writeProject({ 'src/store.ts': 'export {};' });
  expect((await barksim(command)).stderr).toMatch(/^barksim: the shard in a starts over/);
});

it.for([
  ['build/rare.mjs', 'build'],
  ['ignored.mjs', 'ignored.mjs'],
  ['LIMIT', '$LIMIT'],
  ['COPIED', '$COPIED'],
  ['IN_PROGRAM', '$IN_PROGRAM'],
  ['IN_THREAD', '$IN_THREAD'],
] as const)(
  'a shard starts over after a change to %s, which Git and the first seed miss',
  SLOW,
  async ([changed, difference]) => {
    // Wrap `execSync` a second time, as another copy of barksim would.
    trapModules();
    const scenario = `
      import { defineScenario, nodeProcess } from 'barksim';
      import { execSync } from 'node:child_process';
      import { Worker } from 'node:worker_threads';
      import './ignored.mjs';
      if (${changed === 'IN_PROGRAM'}) execSync('exit');
      if (${changed === 'IN_THREAD'}) new Worker('', { eval: true });
      const { LIMIT } = process.env;
      const env = ${changed === 'COPIED'} ? process.env : {};
      const nodes = { n: nodeProcess('./build/server.mjs', { visibleFiles: ['build'], env }) };
      export default defineScenario({ name: 'built', nodes, faults: [], duration: '1s' });`;
    const server = 'setInterval(() => {}, 100);';
    writeProject({
      '.gitignore': '/build/*.mjs\nignored.mjs',
      'build/.gitkeep': '',
      'built.sim.mjs': scenario,
      'package.json': '{}',
    });
    writeProject({ 'build/server.mjs': server, 'build/rare.mjs': '', 'ignored.mjs': '' });
    execFileSync('git', ['init', '--quiet'], { cwd: workingDirectory() });
    const command = ['fuzz', 'built', '--seeds', '2', '--shard', '1/1', '--out', 'a'];
    await barksim(command);
    if (!['COPIED', 'IN_PROGRAM', 'IN_THREAD'].includes(changed)) vi.stubEnv('UNUSED', '1');
    expect((await barksim(command)).stderr).toContain('resuming');
    if (!changed.endsWith('.mjs')) vi.stubEnv(changed, '1');
    else writeProject({ [changed]: `${readProjectFile(changed)}// edited` });
    expect((await barksim(command)).stderr).toContain(`starts over, because ${difference} has changed`);
    expect((await barksim(command)).stderr).toContain('resuming');
    const { stdout } = await barksim(['merge', 'a']);
    expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
      new RegExp(`the same shard with different \\w+ of ${RegExp.escape(difference)};`),
    );
  },
);

it('a shard starts over after a change to an ignored env file that the scenario loads', SLOW, async () => {
  writeProject({
    'tiny.sim.mjs': `${readProjectFile('tiny.sim.mjs')} if (!process.env.LIMIT) process.loadEnvFile();`,
    '.gitignore': '.env',
    '.env': 'LIMIT=1',
  });
  execFileSync('git', ['init', '--quiet'], { cwd: workingDirectory() });
  const command = ['fuzz', 'ticks', '--seeds', '2', '--shard', '1/1', '--out', 'a'];
  await barksim(command);
  expect((await barksim(command)).stderr).toContain('resuming');
  writeProject({ '.env': 'LIMIT=2' });
  expect((await barksim(command)).stderr).toContain('starts over, because $LIMIT has changed');
});

it('a shard starts over after a change to a variable that a library reads when it loads', SLOW, async () => {
  writeProject({
    'more.sim.mjs': "import 'library/dist/index.js';",
    'node_modules/library/dist/index.js': `
      exports.mode = process.env.MODE;
      for (const name of Object.keys(process.env)) if (name.startsWith('APP_')) exports[name] = process.env[name];`,
  });
  // Install barksim next to the library, which it mustn't mistake for one of its own packages.
  const installed = path.join(workingDirectory(), 'node_modules/barksim');
  for (const name of ['bundle', 'package.json']) fs.cpSync(name, path.join(installed, name), { recursive: true });
  fs.symlinkSync(path.resolve('node_modules'), path.join(installed, 'node_modules'), 'junction');
  const main = path.join(installed, 'bundle/main.js');
  // A process only loads a library once.
  const runWith = async (env: Record<string, string>): Promise<string> =>
    (await spawnBarksim(['fuzz', 'ticks', '--seeds', '2', '--shard', '1/1', '--out', 'a'], { env, main })).stderr;
  await runWith({});
  expect(await runWith({ UNUSED: '1' })).toContain('resuming');
  expect(await runWith({ MODE: 'strict' })).toContain('starts over');
  expect(await runWith({ APP_LIMIT: '1' })).toContain('starts over');
});

it.for([
  [
    "doesn't pass",
    "execSync('exit'); process.env.MODE += '!'",
    { status: 2, stdout: expect.stringMatching(/values\s+of\s+\$MODE/) },
  ],
  ['warns', 'process.env.OWN ??= String(process.pid)', { status: 0, stderr: expect.stringContaining('$OWN') }],
  ['warns', '({ ...process.env })', { status: 0, stderr: expect.stringContaining('values of $JOB, $MODE.') }],
] as const)('%s if shards had different values for %s', SLOW, async ([, read, expected]) => {
  const scenario = readProjectFile('tiny.sim.mjs');
  writeProject({ 'tiny.sim.mjs': `import { execSync } from 'node:child_process'; ${scenario} ${read};` });
  for (const MODE of ['1', '2'])
    await spawnBarksim(['fuzz', 'ticks', '--seeds', '2', '--shard', `${MODE}/2`, '--out', 'a'], {
      env: { JOB: MODE, MODE },
    });
  expect(await barksim(['merge', 'a'])).toMatchObject(expected);
});

it('warns if shards ran different build output', SLOW, async () => {
  writeProject({ '.gitignore': 'built.mjs', 'more.sim.mjs': "import './built.mjs';", 'built.mjs': '' });
  execFileSync('git', ['init', '--quiet'], { cwd: workingDirectory() });
  await barksim(['fuzz', 'ticks', '--seeds', '2', '--shard', '1/2', '--out', 'a']);
  writeProject({ 'built.mjs': '// edited' });
  await barksim(['fuzz', 'ticks', '--seeds', '2', '--shard', '2/2', '--out', 'b']);
  const stderr = expect.stringContaining('used different versions of built.mjs');
  expect(await barksim(['merge', 'a', 'b'])).toMatchObject({ status: 0, stderr });
});

it("doesn't pass if shards ran different code from outside the project", SLOW, async () => {
  const outside = path.join(temporaryFolder('barksim-outside-'), 'library.mjs');
  fs.writeFileSync(outside, '');
  writeProject({ 'more.sim.mjs': `import '${path.relative(workingDirectory(), outside)}';` });
  await barksim(['fuzz', 'ticks', '--seeds', '2', '--shard', '1/2', '--out', 'a']);
  fs.writeFileSync(outside, '// edited');
  await barksim(['fuzz', 'ticks', '--seeds', '2', '--shard', '2/2', '--out', 'b']);
  const stdout = expect.stringMatching(/used different versions of\s+\.\.\/\S*library\.mjs/);
  expect(await barksim(['merge', 'a', 'b'])).toMatchObject({ status: 2, stdout });
});

it('--shard 1/1 checks what an unsharded campaign checks', SLOW, async () => {
  const scenarios = `
    import { defineScenario, program } from 'barksim';
    import { ticks } from './tiny.sim.mjs';
    export const unchecked = defineScenario({ name: 'unchecked', nodes: { n: program({ start: () => ({}) }) } });
    export const failing = { ...ticks, name: 'failing', build: (plan) => ticks.build(plan, 'skips') };`;
  writeProject({ 'more.sim.mjs': scenarios });
  const fuzz = (name: string, ...more: string[]) => barksim(['fuzz', name, '--seeds', '1', '--json', ...more]);
  const whole = await fuzz('unchecked');
  const shard = await fuzz('unchecked', '--shard', '1/1', '--out', 'a');
  expect([shard.status, parsed(shard).gaps]).toEqual([4, parsed(whole).gaps]);
  await fuzz('failing');
  expect(parsed(await fuzz('failing', '--shard', '1/1', '--out', 'b')).saved).toHaveLength(1);
});

it('reports a saved failure that still fails, although the seeds of its shard pass', SLOW, async () => {
  const scenario = `
    import { always, defineScenario, program } from 'barksim';
    const start = (node) => (node.after(1000, 'tick'), { isUnlucky: node.random.int(0, 3) === 0 });
    const nodes = { n: program({ start, timers: { tick() {} } }) };
    const checks = [always('is lucky', ({ n }) => !n.state.isUnlucky)];
    export default defineScenario({ name: 'rare', nodes, faults: [], duration: '1s', checks });`;
  writeProject({ 'rare.sim.mjs': scenario });
  const fuzz = (...more: string[]) => barksim(['fuzz', 'rare', '--json', '--seeds', ...more]);
  const failing = parsed(await fuzz('20')).failures.map(({ seed }: { seed: string }) => seed);
  const seed = Array.from({ length: 20 }, (_, each) => String(each)).find((each) => !failing.includes(each));
  const shard = await fuzz(`${seed}..${seed}`, '--shard', '1/1', '--out', 'a');
  expect([shard.status, parsed(shard).failures]).toEqual([1, []]);
  expect(await barksim(['merge', 'a'])).toMatchObject({ status: 1, stdout: expect.stringContaining('is lucky') });
});

it('shards of program files only resume and add up with the same arguments, which stay private', SLOW, async () => {
  writeProject({ 'v1.mjs': 'setInterval(() => {}, 1000);', 'v2.mjs': 'setInterval(() => {}, 2000);' });
  const options = ['--seeds', '2', '--faults', 'none', '--duration', '1s', '--out', 'a', '--shard'];
  await barksim(['fuzz', 'api=v1.mjs', ...options, '1/2']);
  expect((await barksim(['fuzz', 'api=v2.mjs', ...options, '1/2'])).stderr).not.toContain('resuming');
  await barksim(['fuzz', 'api=v2.mjs', ...options, '2/2', '--env', 'TOKEN=hunter2hunter2']);
  const { missing } = parsed(await barksim(['merge', 'a', '--json', '--programs', 'api=v2.mjs']));
  expect(missing).toContainEqual(expect.stringMatching(/differs from a newer campaign in --env$/));
  for (const name of filesIn('a')) expect(readProjectFile(`a/${name}`)).not.toContain('hunter2');
});

it('reports the harm that a shard found after a broken rule', SLOW, async () => {
  await barksim(['fuzz', 'harm', '--bug', 'falls', '--seeds', '1', '--shard', '1/1', '--out', 'a']);
  expect(parsed(await barksim(['merge', 'a', '--json'])).failures).toMatchObject([
    { title: 'counts ticks' },
    { title: 'loses nothing', harm: 'loss', command: 'barksim fuzz harm --seeds 0..0 --bug falls --only-harm' },
  ]);
});

it('a torn shrunk file stops neither the merge nor the shard', SLOW, async () => {
  const command = ['fuzz', ...FAILING, '--seeds', '1', '--shard', '1/1', '--out', 'a', '--json'];
  const [{ file, smallFile }] = parsed(await barksim(command)).failures;
  writeProject({ [smallFile]: '{' });
  expect(parsed(await barksim(['merge', 'a', '--json'])).failures).toMatchObject([{ file, smallFile: null }]);
  expect(await barksim(command)).toMatchObject({ status: 1 });
});

it('adds up nights, and says when a finding was first and last seen', SLOW, async () => {
  onTestFinished(() => void vi.useRealTimers());
  const runNight = async (day: number): Promise<void> => {
    vi.setSystemTime(`2027-01-0${day}T03:00:00Z`);
    await barksim([
      'fuzz',
      ...FAILING,
      '--no-shrink',
      '--seeds',
      `${day}0..${day}1`,
      '--shard',
      '1/1',
      '--out',
      `${day}`,
    ]);
  };
  await runNight(1);
  await runNight(2);
  writeProject({ 'src/store.ts': 'export {};' });
  await runNight(3);
  const { seedsRun, history } = parsed(await barksim(['merge', '3', '1', '2', '--json']));
  expect({ seedsRun, ...history }).toMatchObject({ seedsRun: 6, commits: [{ seedsRun: 4 }, { seedsRun: 2 }] });
  expect((await barksim(['merge', '1', '2', '3'])).stdout).toContain(
    '  counts ticks\n    first seen 2027-01-01 03:00 UTC\n    last seen  2027-01-03 03:00 UTC\n',
  );
});

it("reports a shard's shrunk failure, even after its directory was moved", SLOW, async () => {
  const shard = await barksim([...CAMPAIGN.slice(0, 4), '--seeds', '1', '--shard', '1/1', '--out', 'job', '--json']);
  fs.renameSync(path.join(workingDirectory(), 'job'), path.join(workingDirectory(), 'moved'));
  const smallFile = path.join('moved', path.basename(parsed(shard).failures[0].smallFile));
  expect(parsed(await barksim(['merge', 'moved', '--json'])).failures).toMatchObject([{ smallFile }]);
  const { stdout } = await barksim(['merge', 'moved']);
  expect(stdout).toContain(`fingerprint ${JSON.parse(readProjectFile(smallFile)).fingerprint}`);
  expect(stdout).toContain(` replay ${smallFile}`);
});
