// @ts-check
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { seedsBelow, StoredRuns } from '../../testing/stored-runs.ts';
import { workingDirectory, writeProject } from '../../testing/test-kit.ts';
import { findTests } from '../bootstrap/test-summary.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { changesOnlyBuiltIns } from '../rewrite/affected.mjs';
import { Progress } from '../rewrite/progress.mjs';
import { runSteps } from '../rewrite/schedule.mjs';
import { STEPS } from '../rewrite/steps.mjs';

describe('a stored run', () => {
  /** @type {(snapshotUpdateState: string) => any} */
  const contextWith = (snapshotUpdateState) => ({
    expect: { getState: () => ({ snapshotState: { snapshotUpdateState } }) },
    annotate() {},
  });
  const TESTING = contextWith('none');
  const REWRITING = contextWith('all');
  const STORED = { bug: '7', rare: null };

  /** @returns {StoredRuns<string>} */
  function createStore() {
    writeProject({ 'seeds.json': STORED });
    return new StoredRuns(pathToFileURL(path.join(workingDirectory(), 'seeds.json')), { mayGiveUp: true });
  }

  /** @param {string[]} seeds */
  function failsWith(...seeds) {
    return { isShownBy: (/** @type {string} */ seed) => seeds.includes(seed), candidates: () => seedsBelow(10) };
  }

  it('is kept while it shows its bug', async () => {
    expect(await createStore().replay(REWRITING, 'bug', failsWith('3', '7'))).toBe('7');
  });

  it('fails its test once it breaks, until a rewrite replaces it', async () => {
    const store = createStore();
    await expect(store.replay(TESTING, 'bug', failsWith('3'))).rejects.toThrow('run `npm run rewrite`');
    await store.replay(REWRITING, 'bug', failsWith('3'));
    expect(store.read()).toEqual({ ...STORED, bug: '3' });
  });

  it("fails a rewrite that can't find the bug again", async () => {
    const store = createStore();
    await expect(store.replay(REWRITING, 'bug', failsWith())).rejects.toThrow('To give up, set "bug" to null');
    expect(store.read()).toEqual(STORED);
  });

  it.each([
    ['a new run', '3'],
    ['the old run', '7'],
  ])('fails a rewrite if the correct program also fails in %s', async (_which, failing) => {
    const store = createStore();
    const controlOf = (/** @type {string} */ seed) => ({ seed, violations: [{ property: 'safety', seen: 'a fork' }] });
    const replay = store.replay(REWRITING, 'bug', { ...failsWith(failing), controlOf });
    await expect(replay).rejects.toThrow(`the correct program violates safety with seed ${failing}`);
    expect(store.read()).toEqual(STORED);
  });

  it('is wanted unless somebody gave up on it', () => {
    expect(createStore().wanted(['bug', 'rare', 'new'])).toEqual(['bug', 'new']);
  });
});

describe('the steps', () => {
  const tests = findTests(WORKSPACE_ROOT).filter((file) => file.startsWith('packages/'));
  const filters = STEPS.flatMap(({ line }) => line.match(/packages\/\S+\/test\/\S+/g) ?? []);

  it('run every test file that stores runs', () => {
    const storing = tests.filter((file) => fs.readFileSync(`${WORKSPACE_ROOT}/${file}`).includes('new StoredRuns'));
    expect(filters).toEqual(expect.arrayContaining(storing));
  });

  it('run every test of the guides', () => {
    expect(filters).toEqual(expect.arrayContaining(tests.filter((file) => file.includes('/docs/guides-'))));
  });

  it('name only test files that exist', () => {
    expect(filters.filter((filter) => !tests.includes(filter))).toEqual([]);
  });

  it("wait for their inputs, and run but aren't complete if one of those failed", async () => {
    const steps = [{ name: 'seeds' }, { name: 'page', after: ['seeds'] }, { name: 'other' }];
    /** @type {string[]} */
    const log = [];
    await runSteps(
      steps.map((step) => ({ ...step, updates: '', line: '' })),
      {
        lanes: 2,
        signal: new AbortController().signal,
        run({ name }) {
          log.push(`start ${name}`);
          return Promise.resolve(name !== 'seeds');
        },
        onComplete: ({ name }) => log.push(`complete ${name}`),
      },
    );
    expect(log).toEqual(['start seeds', 'start other', 'complete other', 'start page']);
  });
});

it.each(['src/raft.ts', 'docs/guides/ci.md'])('a rewrite resumes, but starts over after an edit to %s', (file) => {
  const root = workingDirectory();
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  writeProject({ '.gitignore': '.barksim' });
  const interrupted = new Progress(root);
  writeProject({ 'test/golden/seeds.json': {} });
  interrupted.complete.push('course');
  interrupted.save();
  expect(new Progress(root).complete).toEqual(['course']);
  writeProject({ [file]: '' });
  expect(new Progress(root).complete).toEqual([]);
});

it.each([
  [['packages/barkfs-nodes/src/raft.ts', 'docs/reference/raft.md'], true],
  [['packages/barkfs-nodes/src/raft.ts', 'packages/sim-core/src/link.ts'], false],
  [['packages/barkfs-nodes/src/raft.ts', 'docs/guides/ci.md'], false],
  [[], false],
])('a rewrite after changes to %j only concerns Raft and BarkFS: %s', (files, expected) => {
  const root = workingDirectory();
  const git = (/** @type {string} */ line) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...line.split(' ')], { cwd: root });
  git('init --quiet');
  git('commit --allow-empty --message start');
  git('update-ref refs/remotes/origin/HEAD HEAD');
  writeProject(Object.fromEntries(files.slice(1).map((file) => [file, ''])));
  git('add .');
  git('commit --allow-empty --message change');
  writeProject(Object.fromEntries(files.slice(0, 1).map((file) => [file, ''])));
  expect(changesOnlyBuiltIns(root)).toBe(expected);
});
