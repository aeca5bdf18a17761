import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { maskText, resetOrigins } from '@barksim/wire';
import { workingDirectory, writeProject } from '../../../testing/test-kit.ts';
import { announceProjectChange } from '../src/current-project.ts';
import { digestInputs, recordInputs, Visibility } from '../src/index.ts';
import { runPrograms } from './support/run-programs.ts';
import { testProcess, type TestProcessOptions } from './support/test-process.ts';

const LIST = "console.log(require('fs').readdirSync('.', { recursive: true }).sort().join(' '));";

const placeOf = (name: string): string => path.join(workingDirectory(), name);
const git = (...args: string[]): void => void execFileSync('git', args, { cwd: workingDirectory(), stdio: 'pipe' });

/** Writes an `api` package inside a larger repository. */
function writePackage(files: Record<string, string>): void {
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files }))
    writeProject({ [`api/${name}`]: text });
}

async function simulate(options?: TestProcessOptions, program = 'main.cjs'): Promise<readonly string[]> {
  const { output } = await runPrograms({ main: testProcess(placeOf(`api/${program}`), options) });
  return output['main']!.map((line) => line.replace(/ \(.*:\d+\)$/, ''));
}

beforeEach(() => {
  git('init', '--quiet');
  writeProject({ '.gitignore': 'local*\ndist\n.env' });
});

it('a process sees tracked and new files, but not ignored files, links to them or empty folders', async () => {
  writePackage({ 'main.cjs': LIST, '.env': '', 'local.txt': '', 'keys/local.pem': '', '../local.json': '' });
  git('add', '--force', 'api/.env');
  fs.mkdirSync(placeOf('api/uploads'));
  fs.symlinkSync('../local.json', placeOf('api/link'));
  expect(await simulate()).toEqual(['.env main.cjs package.json']);
});

it('the values in a tracked .env stay masked, in any folder', async () => {
  onTestFinished(resetOrigins);
  writePackage({ 'main.cjs': LIST, '.env': 'COLOR=teal-of-top', '../a/b/.env': 'SHADE=teal-of-folder' });
  git('add', '--force', '.');
  await simulate();
  expect(maskText('teal-of-top teal-of-folder')).not.toContain('teal');
});

it("the values in a submodule's .env stay masked", async () => {
  onTestFinished(resetOrigins);
  writePackage({ 'main.cjs': LIST, 'sub/.env': 'COLOR=teal-of-module' });
  git('init', '--quiet', 'api/sub');
  git('-C', 'api/sub', 'add', '.env');
  git('-C', 'api/sub', '-c', 'user.name=a', '-c', 'user.email=a@example.com', 'commit', '--no-gpg-sign', '-m', 'a');
  git('submodule', 'add', './api/sub', 'api/sub');
  expect(await simulate()).toEqual(['main.cjs package.json sub sub/.env']);
  expect(maskText('teal-of-module')).not.toContain('teal');
});

it('a repository that git does not trust causes an error', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  writePackage({ 'main.cjs': LIST });
  vi.stubEnv('GIT_TEST_ASSUME_DIFFERENT_OWNER', '1');
  // The machine's own git config might trust every repository.
  vi.stubEnv('GIT_CONFIG_PARAMETERS', "'safe.directory='");
  await expect(simulate()).rejects.toThrow('git config --global --add safe.directory');
});

it('a corrupt repository causes an error', async () => {
  writePackage({ 'main.cjs': LIST, '../.git/index': 'damaged' });
  await expect(simulate()).rejects.toThrow("git cannot list your project's files");
});

it('a hidden file or module is reported once', async () => {
  const main = `for (const read of [() => require('fs').readFileSync('local.txt'), () => require('./local')])
    for (let i = 0; i < 2; i += 1) try { read(); } catch (error) { if (i > 0) console.log(error.code); }`;
  writePackage({ 'main.cjs': main, 'local.txt': '', 'local.json': '{}' });
  expect(await simulate()).toEqual([
    expect.stringContaining('refused to read /app/local.txt'),
    'ENOENT',
    expect.stringContaining('refused to read /app/local.json'),
    'MODULE_NOT_FOUND',
  ]);
});

it("a process sees its program's folder and the declared files, but not their siblings", async () => {
  writePackage({ 'dist/a/main.cjs': LIST, 'dist/b': '', 'dist/.env': '', 'local/a': '', 'local/b': '' });
  expect(await simulate({ visibleFiles: ['local/a'] }, 'dist/a/main.cjs')).toEqual([
    'dist dist/a dist/a/main.cjs dist/b local local/a package.json',
  ]);
});

it.each(['#built', 'lib/dist/a', '../lib/dist/a'])(
  'the ignored module %s loads only if it is declared',
  async (name) => {
    writePackage({
      'package.json': '{ "imports": { "#built": "./dist/a.js" } }',
      'main.cjs': `try { require('${name}'); } catch (error) { console.log(error.code); }`,
      'dist/a.js': "console.log('loaded');",
      '../lib/dist/a.js': "require('./b');",
      '../lib/dist/b.js': "console.log('loaded');",
    });
    fs.mkdirSync(placeOf('api/node_modules'));
    fs.symlinkSync('../../lib', placeOf('api/node_modules/lib'));
    expect(await simulate()).toEqual([expect.stringMatching(/refused to read \S+dist\/a.js/), 'MODULE_NOT_FOUND']);
    expect(await simulate({ visibleFiles: ['dist', '../lib/dist'] })).toEqual(['loaded']);
  },
);

it('a submodule follows its own ignore rules', async () => {
  writePackage({ 'main.cjs': LIST, 'sub/.gitignore': 'own', 'sub/own': '', 'sub/local': '' });
  git('init', '--quiet', '--separate-git-dir', '.git/sub', 'api/sub');
  git('update-index', '--add', '--cacheinfo', `160000,${'1'.repeat(40)},api/sub`);
  expect(await simulate()).toEqual(['main.cjs package.json sub sub/.gitignore sub/local']);
});

it("a repository's workspace doesn't depend on an outer repository that ignores it", async () => {
  writeProject({
    'local/api/package.json': '{}',
    'local/api/main.cjs': "require('../lib/index.js');",
    'local/lib/index.js': 'console.log(__filename);',
  });
  git('init', '--quiet', 'local');
  expect(await simulate({}, '../local/api/main.cjs')).toEqual(['/workspace/lib/index.js']);
});

it("a workspace without a repository doesn't depend on an outer repository that ignores it", async () => {
  writeProject({
    'local/package.json': '{}',
    'local/api/package.json': '{}',
    'local/api/main.cjs': "require('../lib/index.js');",
    'local/lib/index.js': 'console.log(__filename);',
  });
  expect(await simulate({}, '../local/api/main.cjs')).toEqual(['/workspace/lib/index.js']);
});

it("a package at the top of its repository doesn't see an outer repository that ignores it", async () => {
  writeProject({
    'local/package.json': '{}',
    'local/main.cjs': "console.log(require('fs').existsSync('/workspace'));",
  });
  git('init', '--quiet', 'local');
  expect(await simulate({}, '../local/main.cjs')).toEqual(['false']);
});

it.each(['api', '*'])('only settings files are hidden if git ignores the whole package with %s', async (pattern) => {
  writePackage({ 'main.cjs': LIST, '.env': '', local: '', '../.gitignore': pattern });
  expect(await simulate()).toEqual(['local main.cjs package.json']);
});

it('changing .gitignore invalidates a cached run', () => {
  writeProject({ local: '' });
  const [, inputs] = recordInputs(() => new Visibility([workingDirectory()], []).hides(placeOf('local')));
  const before = digestInputs(inputs);
  writeProject({ '.gitignore': '' });
  announceProjectChange();
  expect(digestInputs(inputs)).not.toBe(before);
});

it('a module in a nonexistent package folder causes a plain not-found error', async () => {
  const addon = '/app/node_modules/a/build/Release/a.node';
  writePackage({ 'main.cjs': `try { require('${addon}'); } catch (error) { console.log(error.message); }` });
  expect(await simulate()).toEqual([`Cannot find module '${addon}' imported from /app/main.cjs`]);
});
