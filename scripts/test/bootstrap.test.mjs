import { spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { buildInputs, isBuilt } from '../bootstrap/build.mjs';
import { isNetworkError, PNPM_VERSION } from '../bootstrap/pnpm.mjs';
import { isSupportedNode, SUPPORTED_NODE, unsupportedNodeMessage } from '../bootstrap/node-version.mjs';
import { removeTestResults, formatTestSummary, readTestResults } from '../bootstrap/test-summary.mjs';
import { packageFolders, WORKSPACE_ROOT, writeStamp } from '../bootstrap/workspace.mjs';

const FOLDERS_BESIDE_SRC = [
  'examples/counter',
  'packages/barkfs/page',
  'packages/course/exercises',
  'packages/gallery/entries',
  'packages/onboarding/templates',
];

/** @type {string} */
let root;

beforeEach(() => {
  root = fs.mkdtempSync(path.join(os.tmpdir(), 'a workspace '));
});

afterEach(() => fs.rmSync(root, { recursive: true }));

/**
 * @param {string} file
 * @param {string} content
 */
function write(file, content) {
  fs.mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  fs.writeFileSync(path.join(root, file), content);
}

/** @param {string} file */
function readManifest(file) {
  return JSON.parse(fs.readFileSync(path.join(WORKSPACE_ROOT, file), 'utf8'));
}

describe('versions', () => {
  it.each(['20.19.0', '20.20.2', '22.12.0', '22.20.1', '24.0.0', '26.3.0'])('Node.js %s is supported', (version) => {
    expect(isSupportedNode(version)).toBe(true);
  });

  it.each(['18.20.0', '20.18.3', '21.7.0', '22.11.0', '23.11.0'])(
    'Node.js %s is not supported, and the message names the supported versions',
    (version) => {
      expect(isSupportedNode(version)).toBe(false);
      expect(unsupportedNodeMessage(version)).toMatch(
        new RegExp(`${version.replaceAll('.', '\\.')}.*20\\.19.*22\\.12.*24`),
      );
    },
  );

  it('are the same in the scripts and in package.json', () => {
    const manifest = readManifest('package.json');
    expect(manifest.packageManager).toBe(`pnpm@${PNPM_VERSION}`);
    expect(manifest.engines.node).toBe(SUPPORTED_NODE);
  });
});

describe('bootstrap', () => {
  it('refuses an unknown task, and lists the known ones', () => {
    const { status, stderr } = spawnSync(
      process.execPath,
      [path.join(WORKSPACE_ROOT, 'scripts', 'bootstrap.mjs'), 'bild'],
      { encoding: 'utf8' },
    );
    expect(status).toBe(2);
    expect(stderr).toMatch(/^Unknown task "bild": expected one of build, test, .*\n$/);
  });

  it('has every task that package.json uses', () => {
    const tasks = Object.values(readManifest('package.json').scripts).flatMap(
      (script) => script.match(/bootstrap\.mjs (\S+)/)?.[1] ?? [],
    );
    const { stderr } = spawnSync(process.execPath, [path.join(WORKSPACE_ROOT, 'scripts', 'bootstrap.mjs'), ''], {
      encoding: 'utf8',
    });
    expect(tasks.length).toBeGreaterThan(5);
    for (const task of tasks) expect(stderr).toContain(task);
  });

  it('recognizes network errors of an installation', () => {
    expect(isNetworkError('request to https://registry.npmjs.org/turbo failed, reason: getaddrinfo EAI_AGAIN')).toBe(
      true,
    );
    expect(isNetworkError('ERR_PNPM_OUTDATED_LOCKFILE  Cannot install with "frozen-lockfile"')).toBe(false);
  });
});

describe('a build', () => {
  /** @param {import('../bootstrap/workspace.mjs').Scope} scope */
  const stamp = (scope) => writeStamp(path.join(root, '.barksim/built-from'), scope, buildInputs(root));

  beforeEach(() => {
    for (const file of ['pnpm-lock.yaml', 'tsconfig.json', 'tsconfig.base.json']) write(file, '{}');
    write('packages/a/package.json', '{ "name": "barksim", "scripts": { "build": "tsc" } }');
    write('packages/a/src/index.ts', 'export {};');
    write('packages/a/src/deep/part.ts', 'export {};');
    write('packages/a/dist/main.js', 'export {};');
    write('packages/without-build/package.json', '{}');
    stamp('all');
  });

  it('is up to date if only tests and outputs have changed', () => {
    for (const file of ['test/a.test.ts', 'dist/more.js', 'tsconfig.tsbuildinfo']) write(`packages/a/${file}`, '');
    expect([isBuilt(root, 'all'), isBuilt(root, 'barksim')]).toEqual([true, true]);
  });

  it('for the demo is not enough for the tests', () => {
    stamp('barksim');
    expect([isBuilt(root, 'all'), isBuilt(root, 'barksim')]).toEqual([false, true]);
  });

  it.each([...FOLDERS_BESIDE_SRC, 'packages/a/src/types'])('is out of date if a file in %s has changed', (folder) => {
    write(`${folder}/file.ts`, '');
    stamp('all');
    write(`${folder}/file.ts`, 'broken(');
    expect(isBuilt(root, 'all')).toBe(false);
  });

  it('does not come from the cache of turbo if a file beside src has changed', () => {
    const turbo = path.join(WORKSPACE_ROOT, 'node_modules/turbo/bin/turbo');
    const options = { cwd: WORKSPACE_ROOT, env: { ...process.env, TURBO_TELEMETRY_DISABLED: '1' }, maxBuffer: 2 ** 26 };
    /** @type {{ tasks: { directory: string, inputs: object }[] }} */
    const { tasks } = JSON.parse(
      String(spawnSync(process.execPath, [turbo, 'build', '--filter=barkfs', '--dry=json'], options).stdout),
    );
    const inputs = tasks.flatMap((task) => Object.keys(task.inputs).map((file) => path.join(task.directory, file)));
    const isInput = (/** @type {string} */ folder) => inputs.some((file) => file.startsWith(path.normalize(folder)));
    expect(FOLDERS_BESIDE_SRC.filter((folder) => !isInput(folder))).toEqual([]);
  });

  const changes = {
    'a source file has changed': () => write('packages/a/src/deep/part.ts', 'export { };'),
    'a source file was added': () => write('packages/a/src/more.ts', ''),
    'a source file was removed': () => fs.rmSync(path.join(root, 'packages/a/src/deep/part.ts')),
    'a source file was renamed': () =>
      fs.renameSync(path.join(root, 'packages/a/src/deep/part.ts'), path.join(root, 'packages/a/src/deep/tarp.ts')),
    'a source file was replaced by an older one': () => {
      write('old.ts', 'export {};');
      fs.utimesSync(path.join(root, 'old.ts'), 1, 1);
      fs.renameSync(path.join(root, 'old.ts'), path.join(root, 'packages/a/src/index.ts'));
    },
    'the compiler options have changed': () => write('tsconfig.base.json', '{ "compilerOptions": {} }'),
    'its output is missing': () => fs.rmSync(path.join(root, 'packages/a/dist'), { recursive: true }),
    'its bundle is missing': () => {
      write('packages/a/rolldown.config.ts', 'export default {};');
      stamp('all');
    },
    'the hash of the last build is missing': () => fs.rmSync(path.join(root, '.barksim'), { recursive: true }),
  };
  it.each(Object.entries(changes))('is out of date if %s', (_what, change) => {
    change();
    expect(isBuilt(root, 'all')).toBe(false);
  });

  it('is up to date with a bundle that has no command', () => {
    write('packages/a/rolldown.config.ts', 'export default {};');
    write('packages/a/bundle/nodes.js', '');
    stamp('all');
    expect(isBuilt(root, 'all')).toBe(true);
  });
});

describe('the setup lock', () => {
  const lockModule = JSON.stringify(new URL('../bootstrap/lock.mjs', import.meta.url).href);

  /** Starts a process that takes the lock, and writes to the log before and after a pause. */
  function contender() {
    const code = `
      const { withLock } = await import(${lockModule});
      const fs = await import('node:fs');
      const [lock, log] = process.argv.slice(1);
      await withLock(lock, async () => {
        fs.appendFileSync(log, 'enter\\n');
        await new Promise((resolve) => setTimeout(resolve, 50));
        fs.appendFileSync(log, 'leave\\n');
      });`;
    return spawn(
      process.execPath,
      ['--input-type=module', '--eval', code, path.join(root, 'lock'), path.join(root, 'log')],
      { stdio: 'inherit' },
    );
  }

  /** @param {import('node:child_process').ChildProcess} child */
  const ended = (child) => new Promise((resolve) => child.on('exit', resolve));

  it('allows one process at a time, and replaces the lock of a dead process', async () => {
    const dead = spawnSync(process.execPath, ['--eval', '']).pid;
    write('lock', JSON.stringify({ pid: dead, host: os.hostname(), command: 'npm test' }));
    await Promise.all(Array.from({ length: 4 }, () => ended(contender())));
    expect(fs.readFileSync(path.join(root, 'log'), 'utf8')).toBe('enter\nleave\n'.repeat(4));
    expect(fs.readdirSync(root)).toEqual(['log']);
  });

  it('is released if the work fails', async () => {
    const { withLock } = await import('../bootstrap/lock.mjs');
    await expect(withLock(path.join(root, 'lock'), () => Promise.reject(new Error('broken')))).rejects.toThrow(
      'broken',
    );
    expect(fs.readdirSync(root)).toEqual([]);
  });
});

describe('the test summary', () => {
  /**
   * @param {Record<string, { status: string, assertionResults: object[] }>} files
   * @param {number} status of vitest
   */
  function summary(files, status) {
    const testResults = Object.entries(files).map(([file, result]) => ({ name: path.join(root, file), ...result }));
    write('.test-results/results.json', JSON.stringify({ success: true, numPassedTests: 3, testResults }));
    return formatTestSummary(readTestResults(root, status)).trim().split('\n');
  }

  it('ends with the totals', () => {
    expect(summary({}, 0)).toEqual(['3 passed, 0 failed, 0 skipped']);
  });

  it('lists failed tests, and files that cannot be loaded', () => {
    const files = {
      'test/a.test.ts': { status: 'failed', assertionResults: [{ status: 'failed', fullName: 'elects one leader' }] },
      'test/b.test.ts': { status: 'failed', assertionResults: [] },
    };
    expect(summary(files, 1)).toEqual([
      'Failed: test/a.test.ts: elects one leader',
      'Failed: test/b.test.ts cannot be loaded',
      '3 passed, 2 failed, 0 skipped',
    ]);
  });

  it('names what skipped tests are missing, and how to supply it', () => {
    const missing = { status: 'skipped', meta: { reason: 'missing Chromium: install it' } };
    const assertionResults = [missing, missing, { status: 'skipped', meta: {} }];
    expect(summary({ 'test/a.test.ts': { status: 'passed', assertionResults } }, 0)).toEqual([
      'Skipped, missing Chromium: install it',
      '  2 in test/a.test.ts',
      'Skipped, by a filter, or not for this operating system or version of Node.js',
      '  1 in test/a.test.ts',
      '3 passed, 0 failed, 3 skipped',
    ]);
  });

  it('counts slow tests apart from skipped ones', () => {
    const assertionResults = Array(2).fill({ status: 'skipped', meta: { isSlow: true } });
    expect(summary({ 'test/a.test.ts': { status: 'passed', assertionResults } }, 0)).toEqual([
      'Left to `npm run test:long`: 2 slow tests',
      '3 passed, 0 failed, 0 skipped',
    ]);
  });

  it('counts an error outside of all tests as a failure', () => {
    expect(summary({}, 1).at(-1)).toBe('3 passed, 1 failed, 0 skipped');
  });

  it('counts missing results as a failure, even if there are older results', () => {
    summary({}, 0);
    removeTestResults(root);
    expect(formatTestSummary(readTestResults(root, 0))).toMatch(/\n0 passed, 1 failed, 0 skipped$/);
  });
});

it('every package has tests that npm test runs', () => {
  for (const folder of packageFolders(WORKSPACE_ROOT)) {
    const files = fs.readdirSync(path.join(WORKSPACE_ROOT, folder, 'test'), { recursive: true, encoding: 'utf8' });
    expect(files.filter((file) => /(?<!\.long)\.test\.ts$/.test(file)).length, `${folder}/test`).toBeGreaterThan(0);
    expect(fs.readdirSync(path.join(WORKSPACE_ROOT, folder))).toContain('vitest.config.ts');
  }
});
