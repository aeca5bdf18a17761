/** Tests `barksim init` in projects without a service. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { filesIn, SLOW, writeProject } from '../../../../testing/test-kit.ts';
import { readTemplate } from '../../src/init/templates.ts';
import { runInit, withScenario } from '../support/commands.ts';
import { at, read } from '../support/project-folder.ts';

const COUNTER = readTemplate('counter.sim.ts');

describe('init', () => {
  it('writes the example to the nearest package and the workflow to the repository root', async () => {
    writeProject({
      '.git/HEAD': '',
      'api/package.json': { devDependencies: { barksim: 'file:../barksim.tgz' } },
      'api/docs/index.txt': '',
    });
    const { outcome, stdout } = await runInit({ directory: 'api/docs' });
    expect(outcome).toBe('pass');
    expect(stdout.trimEnd().split('\n')).toEqual([
      '  ../sim/counter.sim.ts  written',
      '  ../sim/counter.test.js  written',
      '  ../../.github/workflows/barksim.yml  written',
      '',
      'Next:',
      '  cd ..  goes to the project',
      '  node --test sim/counter.test.js  runs the test',
      '  npx barksim fuzz counter --bug answers-before-saving  plants a bug in the counter and finds it',
    ]);
    expect(read('.github/workflows/barksim.yml')).toMatch(
      /working-directory: api\n.* api\/barksim-failures\n +api\/sim\/failures\n$/s,
    );
  });

  it('rejects a config file that does not include the new scenario', async () => {
    writeProject({ 'package.json': {}, 'barksim.config.mjs': "export default { scenarios: 'checks/*.js' };" });
    await expect(runInit()).rejects.toThrow('the config file does not include sim/counter.sim.mjs');
  });

  it('has the same comments in the JavaScript and TypeScript examples', () => {
    const comments = /^ *(?:\/\/|\*).*/gm;
    expect(readTemplate('counter.sim.js').match(comments)).toEqual(COUNTER.match(comments));
  });

  it('has the same run in the JavaScript and TypeScript examples', async () => {
    const fingerprintOf = (extension: 'ts' | 'js'): Promise<string> => {
      writeProject({ 'counter.sim.ts': readTemplate(`counter.sim.${extension}`) });
      return withScenario((scenario) => runSeed(scenario, '1', { strict: true }).fingerprint);
    };
    expect(await fingerprintOf('js')).toBe(await fingerprintOf('ts'));
  });

  it("uses the project's package manager and test runner", async () => {
    fs.writeFileSync(at('package.json'), '{"packageManager":"pnpm@10.0.0","scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('bin'));
    fs.writeFileSync(at('bin/pnpm'), '#!/bin/sh\necho "$@" > installed\n', { mode: 0o755 });
    const { stdout } = await runInit({
      env: { PATH: `${at('bin')}${path.delimiter}${process.env['PATH']}` },
    });
    expect(stdout).toMatch(/Add it with `pnpm add .*-D path\/to\/barksim\.tgz`/);
    expect(filesIn('.')).not.toContain('installed');
    expect(read('sim/counter.test.js')).toContain("require('node:test')");
    expect(read('.github/workflows/barksim.yml')).toMatch(
      /npm install --global pnpm@10\.0\.0 && pnpm i --frozen-lockfile\n(?:.* pnpm exec barksim fuzz ){2}/s,
    );
    expect(stdout).toMatch(/ node --test sim\/counter\.test\.js .*\n +pnpm exec barksim fuzz counter --bug /);
  });

  it('writes JavaScript into a JavaScript project, with the same runs as in TypeScript', SLOW, async () => {
    const fingerprints = async (): Promise<string[]> => {
      await runInit({ wantsExample: true });
      return withScenario((scenario) =>
        [{}, { bug: 'answers-before-saving' }].map(
          (bug) => runSeed(scenario, '1', { ...bug, strict: true }).fingerprint,
        ),
      );
    };
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    const inTypeScript = await fingerprints();
    expect(filesIn('sim')).toEqual(['counter.sim.ts', 'counter.test.js']);
    fs.rmSync(at('sim'), { recursive: true });
    fs.writeFileSync(at('index.js'), '');
    expect(await fingerprints()).toEqual(inTypeScript);
    expect(filesIn('sim')).toEqual(['counter.sim.mjs', 'counter.test.js']);
  });

  it('says that the workflow cannot install a tarball from outside of the repository', async () => {
    const manifest = { devDependencies: { barksim: 'file:../barksim.tgz' }, scripts: { test: 'node --test' } };
    fs.writeFileSync(at('package.json'), JSON.stringify(manifest));
    expect((await runInit()).stdout).toContain('The workflow cannot install ../barksim.tgz.');
  });

  it('lists git-ignored files that the workflow needs to install dependencies', async () => {
    execFileSync('git', ['init', '--quiet', at('.')]);
    writeProject({
      'package.json': { devDependencies: { barksim: 'file:barksim.tgz' } },
      '.gitignore': '*.tgz\n*lock*',
      'package-lock.json': {},
      'barksim.tgz': '',
    });
    const { stdout } = await runInit({ wantsExample: true });
    expect(stdout.match(/\S+(?=, which git ignores)/g)).toEqual(['package-lock.json', 'barksim.tgz']);
  });

  it('does not change existing files', async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('sim'));
    fs.writeFileSync(at('sim/counter.test.js'), 'mine');
    const { stdout } = await runInit();
    expect(stdout).toMatch(/counter\.sim\.\w+ +written\n +sim\/counter\.test\.js +exists, not changed\n/);
    expect(read('sim/counter.test.js')).toBe('mine');
  });

  it('leaves a dangling symlink alone and writes the other files', async () => {
    fs.writeFileSync(at('package.json'), '{"scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('.github/workflows'), { recursive: true });
    fs.symlinkSync('../../missing', at('.github/workflows/barksim.yml'));
    const { stdout } = await runInit();
    expect(stdout).toMatch(/counter\.test\.js +written\n.*barksim\.yml +exists, not changed\n/);
    expect(filesIn('.')).not.toContain('missing');
  });

  it('writes only a workflow for the existing scenarios if the project has some', async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"}}');
    fs.mkdirSync(at('sim'));
    for (const name of ['raft', 'store'])
      fs.writeFileSync(at(`sim/${name}.sim.ts`), COUNTER.replace("name: 'counter'", `name: 'my/${name}'`));
    expect(await runInit()).toMatchObject({ outcome: 'pass', stdout: expect.stringContaining('my/store') });
    expect(filesIn('sim')).toEqual(['raft.sim.ts', 'store.sim.ts']);
    expect(read('.github/workflows/barksim.yml')).toContain('scenario: ["my/raft", "my/store"]');
    expect(read('.github/workflows/barksim.yml')).not.toContain('counter');
  });

  it('writes a cluster scenario for an executable and keeps edits', async () => {
    const file = 'sim/cluster.sim.mjs';
    fs.writeFileSync(at('package.json'), '{}');
    await expect(runInit({ cluster: 'kv' })).rejects.toThrow('not an executable file');
    writeProject({ 'kv.go': '' });
    await expect(runInit({ cluster: 'kv.go' })).rejects.toThrow('not an executable file');
    fs.writeFileSync(at('kv'), '', { mode: 0o755 });
    expect(await runInit({ cluster: 'kv' })).toMatchObject({ outcome: 'pass' });
    expect(read(file)).toContain("command: './kv'");
    expect(await withScenario(({ name }) => name)).toBe('cluster');
    fs.appendFileSync(at(file), '// mine');
    expect((await runInit({ cluster: 'kv' })).stdout).toContain('exists, not changed');
  });

  it('writes only a dev container file with --devcontainer, and never replaces one', async () => {
    const file = '.devcontainer/devcontainer.json';
    fs.writeFileSync(at('package.json'), '{"packageManager":"pnpm@10.0.0"}');
    expect(await runInit({ wantsContainer: true })).toMatchObject({ outcome: 'pass' });
    expect(filesIn('.')).toEqual(['.devcontainer', 'package.json']);
    expect(JSON.parse(read(file).replaceAll(/^ *\/\/.*/gm, ''))).toMatchObject({
      onCreateCommand: expect.stringContaining('postgresql redis-server gcc'),
      postCreateCommand: expect.stringMatching(/pnpm i$/),
    });
    fs.writeFileSync(at(file), 'mine');
    expect((await runInit({ wantsContainer: true })).stdout).toContain('exists, not changed');
    expect(read(file)).toBe('mine');
  });
});
