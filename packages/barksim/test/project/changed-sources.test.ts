import fs from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FAILURE_FORMAT, formatVersionedFile } from '@barksim/sim-core';
import { temporaryFolder } from '../../../../test-kit.ts';
import { findChangedSources } from '../../src/project/changed-sources.ts';

it('leaves out the files of other scenarios, unless the scenario imports them', () => {
  const before = process.cwd();
  process.chdir(temporaryFolder('sources-'));
  onTestFinished(() => process.chdir(before));
  for (const file of ['failure.json', 'app.js', 'base.sim.ts', 'other.sim.ts']) fs.writeFileSync(file, '');
  fs.mkdirSync('sim');
  fs.writeFileSync('sim/own.sim.ts', "import '../base.sim.ts';");
  fs.utimesSync('failure.json', 1, 1);
  expect(findChangedSources('failure.json', 'own.sim.ts:3').toSorted()).toEqual([
    'app.js',
    'base.sim.ts',
    'sim/own.sim.ts',
  ]);
});

it('leaves out failure files and the cache, in any folder', () => {
  const before = process.cwd();
  process.chdir(temporaryFolder('sources-'));
  onTestFinished(() => process.chdir(before));
  vi.stubEnv('BARKSIM_CACHE', 'out');
  onTestFinished(() => void vi.unstubAllEnvs());
  fs.mkdirSync('out/profiles', { recursive: true });
  fs.writeFileSync('out/profiles/profile.json', '{}');
  for (const file of ['a.json', 'b.json', 'out/c.json'])
    fs.writeFileSync(file, formatVersionedFile(FAILURE_FORMAT, {}));
  fs.writeFileSync('settings.json', '{}');
  fs.utimesSync('a.json', 1, 1);
  expect(findChangedSources('a.json')).toEqual(['settings.json']);
});
