import { spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SLOW } from '../../testing/test-kit.ts';
import { isUpToDate, update } from '../bootstrap/stamp.mjs';
import { isSupportedNode, OLDEST_NODE, unsupportedNodeMessage } from '../bootstrap/node-version.mjs';
import { removeTestResults, formatTestSummary, readTestResults } from '../bootstrap/test-summary.mjs';
import { packageFolders, WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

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
  it.each([OLDEST_NODE, '26.15.1', '27.0.0'])('Node.js %s is supported', (version) => {
    expect(isSupportedNode(version)).toBe(true);
  });

  it.each(['8.17.0', '24.12.0', '25.9.0'])(
    'Node.js %s is not supported, and the message names the supported versions',
    (version) => {
      expect(isSupportedNode(version)).toBe(false);
      expect(unsupportedNodeMessage(version)).toContain(`${version}. It needs ${OLDEST_NODE} or later`);
    },
  );

  it('are the same in the scripts and in package.json', () => {
    const manifest = readManifest('package.json');
    expect(manifest.engines.node).toBe(`>=${OLDEST_NODE}`);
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

  it('explains a failed install on stderr, and exits with status 3', SLOW, () => {
    for (const file of ['package.json', 'scripts/bootstrap.mjs', 'scripts/bootstrap'])
      fs.cpSync(path.join(WORKSPACE_ROOT, file), path.join(root, file), { recursive: true });
    fs.mkdirSync(path.join(root, 'packages'));
    const env = { ...process.env, npm_config_offline: 'true', npm_config_cache: path.join(root, 'empty') };
    const result = spawnSync(process.execPath, ['scripts/bootstrap.mjs', 'demo'], { cwd: root, env, encoding: 'utf8' });
    expect(result).toMatchObject({ status: 3, stdout: '' });
    expect(result.stderr).toMatch(/ENOTCACHED.*The install failed.*check your connection/s);
    expect(fs.readdirSync(path.join(root, '.barksim/lock'))).toEqual([]);
  });
});

describe('a build', () => {
  /** @param {import('../bootstrap/stamp.mjs').Scope} scope */
  const stamp = (scope) => update(root, 'build', scope, async () => {});

  beforeEach(async () => {
    for (const file of ['pnpm-lock.yaml', 'tsconfig.json', 'tsconfig.base.json']) write(file, '{}');
    write('packages/a/package.json', '{ "name": "barksim", "scripts": { "build": "tsc" } }');
    write('packages/a/src/index.ts', 'export {};');
    write('packages/a/src/deep/part.ts', 'export {};');
    write('packages/a/dist/main.js', 'export {};');
    write('packages/without-build/package.json', '{}');
    write('packages/a/bundle/nodes.js', '');
    await stamp('all');
  });

  it('is up to date if only tests and outputs have changed', () => {
    for (const file of ['test/a.test.ts', 'dist/more.js', 'tsconfig.tsbuildinfo']) write(`packages/a/${file}`, '');
    expect([isUpToDate(root, 'build', 'all'), isUpToDate(root, 'build', 'barksim')]).toEqual([true, true]);
  });

  it('for the demo is not enough for packing or for the tests', async () => {
    write('packages/a/src/more.ts', '');
    await stamp('barksim');
    expect(isUpToDate(root, 'build', 'tarball')).toBe(false);
    expect([isUpToDate(root, 'build', 'all'), isUpToDate(root, 'build', 'barksim')]).toEqual([false, true]);
  });

  it.each([...FOLDERS_BESIDE_SRC, 'packages/a/src/types'])(
    'is out of date if a file in %s has changed',
    async (folder) => {
      write(`${folder}/file.ts`, '');
      await stamp('all');
      write(`${folder}/file.ts`, 'broken(');
      expect(isUpToDate(root, 'build', 'all')).toBe(false);
    },
  );

  it("bypasses turbo's cache if a source outside src has changed", SLOW, () => {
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
    'its bundle is missing': () => fs.rmSync(path.join(root, 'packages/a/bundle'), { recursive: true }),
    'its stamp is missing': () => fs.rmSync(path.join(root, '.barksim'), { recursive: true }),
  };
  it.each(Object.entries(changes))('is out of date if %s', (_what, change) => {
    change();
    expect(isUpToDate(root, 'build', 'all')).toBe(false);
  });

  it('is out of date if it failed after writing its output', async () => {
    fs.rmSync(path.join(root, 'packages/a/bundle'), { recursive: true });
    const building = update(root, 'build', 'all', async () => {
      write('packages/a/bundle/nodes.js', '');
      throw new Error('broken');
    });
    await expect(building).rejects.toThrow('broken');
    expect(isUpToDate(root, 'build', 'all')).toBe(false);
  });

  it('is out of date if a source file changed while it ran', async () => {
    write('packages/a/src/more.ts', '');
    await update(root, 'build', 'all', async () => write('packages/a/src/more.ts', 'export {};'));
    expect(isUpToDate(root, 'build', 'all')).toBe(false);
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
      { stdio: 'ignore' },
    );
  }

  /** @param {import('node:child_process').ChildProcess} child */
  const ended = (child) => new Promise((resolve) => child.on('exit', resolve));

  it('allows one process at a time, and replaces the lock of a dead process', SLOW, async () => {
    const dead = spawnSync(process.execPath, ['--eval', '']).pid;
    write(`lock/${dead}`, '');
    await Promise.all(Array.from({ length: 4 }, () => ended(contender())));
    expect(fs.readFileSync(path.join(root, 'log'), 'utf8')).toBe('enter\nleave\n'.repeat(4));
    expect(fs.readdirSync(path.join(root, 'lock'))).toEqual([]);
  });

  it('is released if the work fails', async () => {
    const { withLock } = await import('../bootstrap/lock.mjs');
    await expect(withLock(path.join(root, 'lock'), () => Promise.reject(new Error('broken')))).rejects.toThrow(
      'broken',
    );
    expect(fs.readdirSync(path.join(root, 'lock'))).toEqual([]);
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

  it('counts slow tests separately from skipped ones', () => {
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
