import { execFileSync, spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { withinProject } from '@barksim/project';
import { skipForMissing, testProject, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { currentCommit } from '../../src/project/commit.ts';

const git = (line: string): string =>
  execFileSync('git', line.split(' '), { cwd: workingDirectory(), encoding: 'utf8' }).trim();

it.for([
  ['tracked.txt', true],
  ['new.ts', true],
  ['new.log', false],
  ['node_modules/new.js', false],
  ['shop.seed-1.json', false],
] as const)('after a write to %s, the commit is dirty: %s', async ([file, isDirty], context) => {
  if (spawnSync('git', ['--version']).status !== 0) skipForMissing(context, 'Git', 'install it');
  writeProject({ 'tracked.txt': '', 'shop.seed-1.json': '' });
  git('init -q');
  expect(await withinProject(testProject(), currentCommit)).toBeUndefined();
  git('add .');
  git('-c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -qm first');
  writeProject({ [file]: 'changed' });
  expect(await withinProject(testProject(), currentCommit)).toEqual({ hash: git('rev-parse HEAD'), isDirty });
});
