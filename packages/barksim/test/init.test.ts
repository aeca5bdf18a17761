/** `barksim init` in a temporary directory, with the built package in `node_modules`. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { skipUnlessLongRun } from '../../../test-kit.ts';
import { firstTestOf } from '../src/init/first-test.ts';
import type { UserProject } from '../src/init/user-project.ts';
import { installPackages } from './support/install-packages.ts';
import { barksim, filesIn, parsed, workingDirectory } from './support/spawn-barksim.ts';

const at = (file: string): string => path.join(workingDirectory(), file);
const read = (file: string): string => fs.readFileSync(at(file), 'utf8');

describe('init', () => {
  it('writes a test that passes, and a scenario with a bug that a campaign finds', async (context) => {
    skipUnlessLongRun(context);
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*","vitest":"*"}}');
    installPackages();
    const stdout = expect.stringContaining('npx vitest run sim/counter.test.ts');
    expect(await barksim(['init'])).toMatchObject({ status: 0, stdout, stderr: '' });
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
      /npm install --global pnpm@10\.0\.0 && pnpm i --frozen-lockfile\n.* pnpm exec barksim fuzz counter /,
    );
    expect(stdout).toMatch(/ node --test sim\/counter\.test\.js .*\n +pnpm exec barksim fuzz counter --bug /);
  });

  it('writes JavaScript into a JavaScript project, with the same runs as in TypeScript', async () => {
    const fingerprint = async (): Promise<string> => {
      await barksim(['init']);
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

  it('prints a command that works if the test runner would not find the test', async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*","vitest":"*"}}');
    fs.writeFileSync(at('vitest.config.mjs'), "export default { test: { include: ['src/*.spec.ts'] } };");
    installPackages();
    const { stdout } = await barksim(['init']);
    expect(stdout).toContain('does not match sim/counter.test.mjs');
    expect(stdout).toMatch(/Next:\n +npx barksim fuzz counter --seeds 200 /);
  });

  it('says that the workflow cannot install a tarball from outside of the repository', async () => {
    const manifest = { devDependencies: { barksim: 'file:../barksim.tgz' }, scripts: { test: 'node --test' } };
    fs.writeFileSync(at('package.json'), JSON.stringify(manifest));
    expect((await barksim(['init'])).stdout).toContain('The workflow cannot install ../barksim.tgz.');
  });

  it('does not change existing files', async () => {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"},"scripts":{"test":"node --test"}}');
    fs.mkdirSync(at('sim'));
    fs.writeFileSync(at('sim/counter.sim.ts'), 'mine');
    const { stdout } = await barksim(['init']);
    expect(stdout).toMatch(/counter\.sim\.ts +exists, not changed\n +sim\/counter\.test\.js +written\n/);
    expect(read('sim/counter.sim.ts')).toBe('mine');
  });
});

describe('the first test', () => {
  it.each([
    ['jest', { jest: '30' }, false, 'sim/counter.test.js', "require('barksim/jest')"],
    ['jest', { jest: '30', vitest: '4' }, true, 'sim/counter.test.cjs', "require('barksim/jest')"],
    ['node --experimental-vm-modules jest.js', {}, true, 'sim/counter.test.js', "from 'barksim/jest'"],
    ['jest', { 'ts-jest': '29', '@types/jest': '30' }, false, 'sim/counter.test.ts', "from 'barksim/jest'"],
    ['vitest', { jsdom: '27' }, true, 'sim/counter.test.ts', '@vitest-environment node'],
    ['mocha', {}, true, 'sim/counter.test.js', '.timeout(0)'],
    ['ava', { ava: '6' }, true, 'sim/check-counter.js', "from 'node:test'"],
  ])('fits the test script %s with %j', (testScript, packages, isModule, file, text) => {
    const project = { testScript, packages, isModule, scenarioFile: 'sim/counter.sim.ts', agent: 'npm' };
    expect(firstTestOf(project as UserProject)).toMatchObject({ file, text: expect.stringContaining(text) });
  });
});
