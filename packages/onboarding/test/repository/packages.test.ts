import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { expect, it } from 'vitest';
import { findFiles, readPackage, readSources, withSiblings } from '../../src/repository/packages.ts';
import { installedVersion, isAtLeast } from '../../src/repository/versions.ts';
import { projectWith } from '../support/project-folder.ts';

it.each([
  ['package.json', { workspaces: ['libs/*'] }],
  ['package.json', { workspaces: { packages: ['libs/*'] } }],
  ['pnpm-workspace.yaml', { packages: ['libs/*'] }],
])('finds sibling and hoisted packages using %s with %j', (file, content) => {
  const root = projectWith({
    [file]: content,
    'libs/api/package.json': { name: 'api', dependencies: { db: '*' } },
    'libs/db/package.json': { name: 'db', devDependencies: { log: '*', api: '*' } },
    'libs/log/package.json': { name: 'log' },
    'libs/web/package.json': { name: 'web' },
    'node_modules/orm/package.json': { version: '1.2.3' },
  });
  const api = readPackage(path.join(root, 'libs/api'));
  expect(withSiblings(api).map(({ name }) => name)).toEqual(['api', 'db', 'log']);
  expect(installedVersion(api, 'orm')).toBe('1.2.3');
});

it('reports a malformed manifest', () => {
  expect(() => readPackage(projectWith({ 'package.json': '{' }))).toThrow(/cannot read .*package\.json/);
});

it('lists the shortest paths first and skips installed packages', () => {
  const root = projectWith({ 'a/a.js': '', 'c.js': '', 'b.js': '', 'node_modules/a.js': '' });
  expect(findFiles(root, '**/*.js')).toEqual(['b.js', 'c.js', 'a/a.js']);
});

it.each([
  ['5.9.1', false],
  ['5.11.0', true],
  ['10.0.0', true],
])('version %s is at least 5.11.0: %s', (version, expected) => {
  expect(isAtLeast(version, '5.11.0')).toBe(expected);
});

it('lets git decide which files are sources', () => {
  const root = projectWith({ '.gitignore': 'lib', 'lib/a.js': 'built', 'build/a.js': 'source' });
  execFileSync('git', ['init', '--quiet', root]);
  expect(readSources(root)).toEqual(['source']);
});
