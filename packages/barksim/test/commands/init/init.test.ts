/** `barksim init` in a temporary directory, with the built package in `node_modules`. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory } from '../../../../../test-kit.ts';
import { COUNTER } from '../../support/counter-template.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim, inShell, parsed } from '../../support/run-barksim.ts';

const at = (file: string): string => path.join(workingDirectory(), file);
const read = (file: string): string => fs.readFileSync(at(file), 'utf8');

describe('init', () => {
  it('writes a test that passes, and a scenario with a bug that a campaign finds', SLOW, async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*","vitest":"*"}}');
    installPackages();
    const stdout = expect.stringContaining('npx vitest run sim/counter.test.ts');
    expect(await barksim(['init', '--yes'])).toMatchObject({ status: 0, stdout });
    const test = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', 'sim'], {
      cwd: workingDirectory(),
      encoding: 'utf8',
    });
    expect(test.stdout).toMatch(/Tests .*1 passed/);
    const fuzz = await barksim(['fuzz', 'counter', '--bug', 'answers-before-saving', '--bail', '--json']);
    expect(parsed(fuzz).failures).toMatchObject([{ property: 'linearizable' }]);
  });

  it('uses the package manager and the test runner of the project', async () => {
    fs.writeFileSync(at('package.json'), '{"packageManager":"pnpm@10.0.0","scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('bin'));
    fs.writeFileSync(at('bin/pnpm'), '#!/bin/sh\necho "$@" > installed\n', { mode: 0o755 });
    const { stdout } = await barksim(['init'], {
      env: { PATH: `${at('bin')}${path.delimiter}${process.env['PATH']}` },
    });
    expect(stdout).toMatch(/Add it with `pnpm add .*-D path\/to\/barksim\.tgz`/);
    expect(filesIn('.')).not.toContain('installed');
    expect(read('sim/counter.test.js')).toContain("require('node:test')");
    expect(read('.github/workflows/barksim.yml')).toMatch(
      /npm install --global pnpm@10\.0\.0 && pnpm i --frozen-lockfile\n.* pnpm exec barksim fuzz .* pnpm exec barksim fuzz /s,
    );
    expect(stdout).toMatch(/ node --test sim\/counter\.test\.js .*\n +pnpm exec barksim fuzz counter --bug /);
  });

  it('writes JavaScript into a JavaScript project, with the same runs as in TypeScript', SLOW, async () => {
    const fingerprint = async (): Promise<string> => {
      await barksim(['init', '--example']);
      return parsed(await barksim(['run', 'counter', '--seed', '1', '--strict', '--json'])).fingerprint;
    };
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    const inTypeScript = await fingerprint();
    expect(filesIn('sim')).toEqual(['counter.sim.ts', 'counter.test.js']);
    fs.rmSync(at('sim'), { recursive: true });
    fs.writeFileSync(at('index.js'), '');
    expect(await fingerprint()).toBe(inTypeScript);
    expect(filesIn('sim')).toEqual(['counter.sim.mjs', 'counter.test.js']);
  });

  it('puts the test where the configuration of the test runner matches it', SLOW, async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*","vitest":"*"}}');
    fs.writeFileSync(at('vitest.config.mjs'), "export default { test: { include: ['src/*.spec.ts'] } };");
    installPackages();
    const { stdout } = await barksim(['init', '--yes']);
    expect(stdout).toContain('npx vitest run src/barksim-counter.spec.ts');
    expect(filesIn('src')).toEqual(['barksim-counter.spec.ts']);
    expect(read('src/barksim-counter.spec.ts')).toContain("from '../sim/counter.sim.mjs'");
  });

  it('says that the workflow cannot install a tarball from outside of the repository', async () => {
    const manifest = { devDependencies: { barksim: 'file:../barksim.tgz' }, scripts: { test: 'node --test' } };
    fs.writeFileSync(at('package.json'), JSON.stringify(manifest));
    expect((await barksim(['init'])).stdout).toContain('The workflow cannot install ../barksim.tgz.');
  });

  it('does not change existing files', async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('sim'));
    fs.writeFileSync(at('sim/counter.test.js'), 'mine');
    const { stdout } = await barksim(['init']);
    expect(stdout).toMatch(/counter\.sim\.\w+ +written\n +sim\/counter\.test\.js +exists, not changed\n/);
    expect(read('sim/counter.test.js')).toBe('mine');
  });

  it('leaves a dangling link alone, and writes the other files', async () => {
    fs.writeFileSync(at('package.json'), '{"scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('.github/workflows'), { recursive: true });
    fs.symlinkSync('../../missing', at('.github/workflows/barksim.yml'));
    const { stdout } = await barksim(['init']);
    expect(stdout).toMatch(/counter\.test\.js +written\n.*barksim\.yml +exists, not changed\n/);
    expect(filesIn('.')).not.toContain('missing');
  });

  it('writes only a workflow in a project that has scenarios, and it is for those', SLOW, async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"}}');
    fs.mkdirSync(at('sim'));
    for (const name of ['raft', 'store'])
      fs.writeFileSync(at(`sim/${name}.sim.ts`), COUNTER.replace("name: 'counter'", `name: 'my/${name}'`));
    expect(await barksim(['init'])).toMatchObject({ status: 0, stdout: expect.stringContaining('my/store') });
    expect(filesIn('sim')).toEqual(['raft.sim.ts', 'store.sim.ts']);
    expect(read('.github/workflows/barksim.yml')).toContain('scenario: ["my/raft", "my/store"]');
    expect(read('.github/workflows/barksim.yml')).not.toContain('counter');
  });

  it('gives a pull request fixed seeds and the saved failures, and a night new seeds', SLOW, async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    await barksim(['init']);
    // Saves a failure of a bug, and then fixes the bug.
    const broken = "export default { ...correct, build: (plan) => correct.build(plan, 'answers-before-saving') };";
    fs.writeFileSync(at('sim/counter.sim.ts'), COUNTER.replace('export default', 'const correct =') + broken);
    await barksim(['fuzz', 'counter', '--bail', '--workers', '1']);
    fs.writeFileSync(at('sim/counter.sim.ts'), COUNTER);
    const workflow = read('.github/workflows/barksim.yml');
    const [pullRequest, night] = ['pull_request', 'schedule'].map(
      (event) =>
        new RegExp(`event_name == '${event}'.*\\n +run: npx barksim (.*) --reporter github`).exec(workflow)![1]!,
    ) as [string, string];
    const run = (line: string, number: number): any =>
      JSON.parse(inShell(`SCENARIO=counter GITHUB_RUN_NUMBER=${number}; $BARKSIM ${line} --workers 1 --json`).stdout);
    const first = run(pullRequest, 1);
    expect(first).toMatchObject({ seedsRun: 100, fingerprint: run(pullRequest, 2).fingerprint });
    expect(workflow).toMatch(/--seeds 100 --out .*\n.*\n +timeout-minutes: 15\n/);
    expect(first.recorded).not.toEqual([]);
    const [failure] = run(`${night} --bug answers-before-saving --bail --no-shrink`, 7).failures;
    expect(failure).toMatchObject({
      seed: expect.stringMatching(/^7\d{6}$/),
      file: expect.stringMatching(/^barksim-failures/),
    });
    expect(workflow).toMatch(/path: \|\n +barksim-failures\n +sim\/failures\n$/);
  });

  it('writes the scenario of a cluster for an executable file, and keeps edits', SLOW, async () => {
    const file = 'sim/cluster.sim.mjs';
    fs.writeFileSync(at('package.json'), '{}');
    expect(await barksim(['init', '--cluster', 'kv'])).toMatchObject({ status: 2 });
    fs.writeFileSync(at('kv'), '', { mode: 0o755 });
    expect(await barksim(['init', '--cluster', 'kv'])).toMatchObject({ status: 0 });
    expect(read(file)).toContain("command: './kv'");
    installPackages();
    expect(await barksim(['list'])).toMatchObject({ status: 0, stdout: expect.stringContaining('cluster') });
    fs.appendFileSync(at(file), '// mine');
    expect((await barksim(['init', '--cluster', 'kv'])).stdout).toContain('exists, not changed');
  });

  it('writes only a dev container file with --devcontainer, and never replaces one', async () => {
    const file = '.devcontainer/devcontainer.json';
    fs.writeFileSync(at('package.json'), '{"packageManager":"pnpm@10.0.0"}');
    expect(await barksim(['init', '--devcontainer'])).toMatchObject({ status: 0 });
    expect(filesIn('.')).toEqual(['.devcontainer', 'package.json']);
    expect(JSON.parse(read(file).replaceAll(/^ *\/\/.*/gm, ''))).toMatchObject({
      onCreateCommand: expect.stringContaining('postgresql redis-server gcc'),
      postCreateCommand: expect.stringMatching(/pnpm i$/),
    });
    fs.writeFileSync(at(file), 'mine');
    expect((await barksim(['init', '--devcontainer'])).stdout).toContain('exists, not changed');
    expect(read(file)).toBe('mine');
  });
});

describe('the first test', () => {
  it('fits the runner of a script that the test script calls', async () => {
    const scripts = { test: 'npm run unit', unit: 'node --test "src/*.spec.js"' };
    fs.writeFileSync(at('package.json'), JSON.stringify({ scripts }));
    expect((await barksim(['init'])).stdout).toContain('src/barksim-counter.spec.js');
  });

  it('stays in its file if the runner also matches a better place later', SLOW, async () => {
    for (const pattern of ['src/*.spec.js', '**/*.js']) {
      fs.writeFileSync(at('package.json'), JSON.stringify({ scripts: { test: `node --test "${pattern}"` } }));
      await barksim(['init', '--example']);
    }
    expect(filesIn('src')).toEqual(['barksim-counter.spec.js']);
    expect(filesIn('sim')).not.toContain('counter.test.js');
  });

  it('is not said to run if the runner fails to list its files', SLOW, async () => {
    fs.writeFileSync(at('package.json'), '{"scripts":{"test":"vitest --config missing.js"}}');
    fs.mkdirSync(at('tests'));
    for (const name of ['setup.js', 'orders.test.js']) fs.writeFileSync(at(`tests/${name}`), '');
    const { stdout } = await barksim(['init', '--example', '--yes']);
    expect(stdout).toContain('tests/barksim-counter.test.js');
    expect(stdout).toContain('fails, so check');
    expect(stdout).not.toContain('runs the test');
  });
});
