/** Tests a build's inputs and outputs without running a command. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import type { BuildJob, PlacedStep } from '../../src/builds/build-step.ts';
import { describeHidden, digestSources, hiddenFrom } from '../../src/images/inputs.ts';
import { findActions, prepareNext, withStableIds } from '../../src/builds/next.ts';
import { linkProject, readOutputs, restoreOutputs, storeOutputs, watchChanges } from '../../src/builds/outputs.ts';
import { describeProgress, describeStart, findLastSeconds, saveDuration } from '../../src/builds/progress.ts';
import { ProjectCopy } from '../../src/confinement/project-copy.ts';

const SQLITE = 'SQLite format 3\0';
const read = (...names: string[]): string => fs.readFileSync(path.join(...names), 'utf8');

beforeEach(({ skip }) => skip(process.platform !== 'linux'));

function jobOf(fields: Partial<PlacedStep> = {}): BuildJob {
  const root = workingDirectory();
  const step = { command: 'make', env: {}, inputs: undefined, cwd: root, databases: [], ...fields };
  return { step, root, packageDirectory: root, earlier: undefined, target: temporaryFolder('build-') };
}

function copyProject(): { copy: ProjectCopy; app: string } {
  const copy = ProjectCopy.forCommand('any', [workingDirectory()]);
  onTestFinished(() => copy.remove());
  return { copy, app: copy.pathOf(workingDirectory()) };
}

describe('a build', () => {
  /** Returns the files that are in the build's copy, and those that its cache key depends on. */
  function sortOut(names: readonly string[], fields?: Partial<PlacedStep>): { seen: string[]; hashed: string[] } {
    const { step, root } = jobOf(fields);
    for (const name of names) writeProject({ 'package.json': {}, [name]: name.endsWith('.db') ? SQLITE : '' });
    const copy = ProjectCopy.forCommand('any', [root], hiddenFrom(step));
    onTestFinished(() => copy.remove());
    const hashed = names.filter((name) => {
      const before = digestSources(step);
      fs.appendFileSync(path.join(root, name), 'more');
      return digestSources(step) !== before;
    });
    return { seen: names.filter((name) => fs.existsSync(path.join(copy.pathOf(root), name))), hashed };
  }

  const sources = ['limit.txt', 'a.test.ts', '.server/a.ts', 'app/sim/page.ts', 'node_modules/.package-lock.json'];
  const ofBarksim = ['sim/failures/a.json', 'a.sim.ts'];

  it('sees and depends on its inputs, and on the files that git does not ignore', () => {
    execFileSync('git', ['init', '--quiet'], { cwd: workingDirectory() });
    writeProject({ '.gitignore': 'local\n!.env' });
    const visible = [...sources, '.env', 'data.db', 'local/named/a'];
    const inputs = [path.join(workingDirectory(), 'local/named')];
    const names = [...visible, ...ofBarksim, 'local/other', 'local/named/.env'];
    expect(sortOut(names, { inputs })).toEqual({ seen: visible, hashed: visible });
  });

  it('hides settings, databases and old outputs if there is no git repository', () => {
    const names = [...sources, ...ofBarksim, '.env', '.next/a.js', 'data.db', 'a.log'];
    expect(sortOut(names)).toEqual({ seen: sources, hashed: sources });
  });

  it('treats new and changed files as outputs, except for caches', () => {
    writeProject({ 'src/kept': '', 'src/changed': '', 'node_modules/a': '' });
    const listChanges = watchChanges(workingDirectory());
    writeProject({ 'src/changed': 'longer', 'dist/a/b': '', 'node_modules/.cache/a': '' });
    expect(listChanges().sort()).toEqual(['dist', 'src/changed']);
  });

  it('stores its outputs with simulated paths, next to links to the project, and restores them', () => {
    writeProject({ 'tsconfig.json': {}, source: '', 'a.db-wal': 'of the user' });
    const job = jobOf();
    const { copy, app } = copyProject();
    fs.mkdirSync(`${app}/dist`);
    fs.writeFileSync(`${app}/dist/main`, `${app}/a ${app}-2`);
    fs.symlinkSync(`${app}/dist/main`, `${app}/dist/link`);
    fs.writeFileSync(`${app}/a.db`, SQLITE);
    expect(readOutputs(job.target)).toBeUndefined();
    storeOutputs(copy, job, ['dist', 'a.db'], (text) => `${text}!`);
    const build = readOutputs(job.target)!;
    linkProject(build);
    expect(build).toMatchObject({
      outputs: ['dist', 'a.db', 'a.db-wal', 'a.db-shm', 'a.db-journal'],
      databases: ['a.db'],
    });
    expect([read(build.mirror, 'dist/link'), read(build.mirror, 'a.db')]).toEqual([`/./app/a ${app}-2!`, SQLITE]);
    const links = fs
      .readdirSync(build.mirror, { withFileTypes: true })
      .map((entry) => [entry.name, entry.isSymbolicLink()]);
    expect(Object.fromEntries(links)).toEqual({ 'a.db': false, dist: false, source: true, 'tsconfig.json': false });

    const later = copyProject();
    restoreOutputs(later.copy, build, job.packageDirectory);
    expect(read(later.app, 'dist/main')).toBe(`${later.app}/a ${app}-2!`);
  });

  it('predicts its duration from the last build with the same command', () => {
    const spy = vi.spyOn(process, 'uptime').mockReturnValue(20);
    onTestFinished(() => spy.mockRestore());
    saveDuration(jobOf());
    expect([jobOf(), jobOf({ command: 'other' })].map(findLastSeconds)).toEqual([20, undefined]);
    expect(describeStart('make', 20)).toContain('Running `make`, which took 20 s last time.');
    expect([20, 50].map(describeProgress)).toEqual([
      'Still building after 20 s.',
      'Still building after 20 s, about 30 s left.',
    ]);
  });
});

describe('Next.js', () => {
  it('gets action ids that depend only on the file and the name', () => {
    const sha1 = (text: string): string => createHash('sha1').update(text).digest('hex');
    const id = `7f${sha1(`key${workingDirectory()}/app/actions.ts:pay`)}`;
    writeProject({
      'app/actions.ts': "'use server'; export async function pay() {}",
      '.next/server/server-reference-manifest.json': { encryptionKey: 'key', node: { [id]: {} } },
    });
    expect(withStableIds(`${id} ${sha1('other')}`, findActions(workingDirectory()))).toBe(
      `7f${sha1('app/actions.ts:pay')} ${sha1('other')}`,
    );
  });

  it('gets a fixed build id and no Google fonts, in the copy only', () => {
    writeProject({
      'layout.tsx': "import 'next/font/google'",
      'node_modules/next/package.json': {},
      'node_modules/next/dist/build/generate-build-id.js': '',
      'node_modules/next/dist/compiled/@next/font/dist/google/font-data.json': { 'Open Sans': {} },
    });
    const { copy, app } = copyProject();
    prepareNext(copy, app);
    expect([app, workingDirectory()].map((folder) => read(folder, 'layout.tsx'))).toEqual([
      "import 'next/font/absent'",
      "import 'next/font/google'",
    ]);
    expect(read(app, 'node_modules/next/font/absent.js')).toContain('exports["Open_Sans"]');
    expect(read(app, 'node_modules/next/dist/build/generate-build-id.js')).toContain("() => 'barksim'");
  });
});

it("hides a sibling package's ignored build, and mentions it after a failure", () => {
  writeProject({
    'package.json': { workspaces: ['api', 'lib'] },
    '.gitignore': 'dist',
    'api/package.json': {},
    'lib/package.json': {},
    'lib/dist/a.js': '',
  });
  execFileSync('git', ['init', '--quiet', workingDirectory()]);
  const sources = { cwd: path.join(workingDirectory(), 'api'), inputs: [] };
  const copy = ProjectCopy.forCommand('migration', [sources.cwd], hiddenFrom(sources));
  onTestFinished(() => copy.remove());
  expect(fs.readdirSync(path.join(copy.pathOf(sources.cwd), '../lib'))).toEqual(['package.json']);
  expect(describeHidden(sources, 'inputs')).toContain('lib/dist');
});
