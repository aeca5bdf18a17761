import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { confineCommand, searchPathOf } from '../../src/confinement/confine-command.ts';
import { isSqliteFile, ProjectCopy, withWorkspace } from '../../src/confinement/project-copy.ts';
import * as native from '../../src/supervised/native.ts';
import { writeFiles } from '../write-files.ts';

beforeEach(({ skip }) => skip(process.platform !== 'linux'));

function copyOf(project: string, purpose: 'migration' | 'any' = 'migration') {
  const copy = ProjectCopy.forCommand(purpose, [project], (file) => file.endsWith('/omitted'));
  onTestFinished(() => copy.remove());
  const inCopy = (name: string): string => path.join(copy.pathOf(project), name);
  const stateOf = (name: string): string => {
    if (!fs.existsSync(inCopy(name))) return 'missing';
    return fs.realpathSync(inCopy(name)).startsWith(copy.directory) ? 'copied' : 'linked';
  };
  return { copy, inCopy, stateOf };
}

it.each([
  ['migration', 'linked'],
  ['any', 'copied'],
] as const)('for the purpose "%s", sources are copied and Next.js is %s', (purpose, ofPackages) => {
  const expected = {
    'src/main.js': 'copied',
    '../beside': 'linked',
    '../linked.db': 'copied',
    '../linked.db-wal': 'copied',
    '.git/HEAD': 'linked',
    large: 'linked',
    omitted: 'missing',
    'node_modules/.cache/old': 'missing',
    'node_modules/next/index.js': ofPackages,
  };
  const names = Object.keys(expected);
  const project = `${writeFiles(Object.fromEntries(names.map((name) => [`app/${name}`, ''])))}/app`;
  fs.truncateSync(`${project}/large`, 17 << 20);
  fs.symlinkSync(path.join(project, '../linked.db'), `${project}/link`);
  const { stateOf } = copyOf(project, purpose);
  expect(Object.fromEntries([...names, 'link'].map((name) => [name, stateOf(name)]))).toEqual({
    ...expected,
    link: 'copied',
  });
});

it('adds missing files, but changes nothing through a link', () => {
  const project = writeFiles({ 'package.json': '"node --env-file=conf/local.env"', '.env': 'A=1', '.git/HEAD': '' });
  const { copy, inCopy, stateOf } = copyOf(project);
  copy.addEnvFiles(project);
  copy.add(inCopy('.git/new'), '');
  expect(['.git/HEAD', 'package.json'].map((name) => copy.makeRoomFor(inCopy(name)))).toEqual([false, true]);
  expect(['conf/local.env', '.git/new', '.git/HEAD', 'package.json'].map(stateOf)).toEqual([
    'copied',
    'missing',
    'linked',
    'missing',
  ]);
  expect(fs.readFileSync(inCopy('.env'), 'utf8')).toBe('A=1');
});

it.each([
  [{ 'pnpm-workspace.yaml': '' }, true],
  [{ 'package.json': '{ "workspaces": [] }' }, true],
  [{ 'package.json': '{}' }, false],
])('a folder with %j is a workspace: %s', (files, isWorkspace) => {
  const top = writeFiles(files);
  expect(withWorkspace(`${top}/apps/web`).includes(top)).toBe(isWorkspace);
});

it('recognizes a SQLite database by its header, and its WAL file by its name', () => {
  const folder = writeFiles({ data: 'SQLite format 3\0', 'text.db': 'text' });
  expect(['data', 'data-wal', 'text.db', 'gone-wal'].filter((name) => isSqliteFile(`${folder}/${name}`))).toEqual([
    'data',
    'data-wal',
  ]);
});

it('searches for tools in each parent folder, then on the PATH', () => {
  expect(searchPathOf('/app')).toBe(`/app/node_modules/.bin:/node_modules/.bin:${process.env['PATH']}`);
});

it("lists the writable folders, and refuses a user's command if the library does not load", () => {
  const spy = vi.spyOn(native, 'copyLibrary').mockReturnValue();
  onTestFinished(() => spy.mockRestore());
  const directory = fs.realpathSync(`${writeFiles({ 'with space/file': '' })}/with space`);
  const confinement = { directory, project: '/usr', writable: ['/copy'], isUserCommand: false };
  expect(confineCommand({ LD_LIBRARY_PATH: '/lib' }, confinement)).toMatchObject({
    LD_PRELOAD: 'confine.so',
    LD_LIBRARY_PATH: `${directory}:/lib`,
    BARKSIM_CONFINE_WRITABLE: `/copy\n${directory}/tmp\n/dev/shm`,
  });
  expect(() => confineCommand({}, { ...confinement, isUserCommand: true })).toThrow(
    'its sandbox library cannot be loaded',
  );
});

it('fails if the disk fills up while it copies packages', () => {
  const project = writeFiles({ 'node_modules/next/index.js': '', cp: '#!/bin/sh\necho No space left on device >&2' });
  fs.chmodSync(path.join(project, 'cp'), 0o755);
  vi.stubEnv('PATH', `${project}:${process.env['PATH']}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => copyOf(project, 'any')).toThrow('is full');
});
