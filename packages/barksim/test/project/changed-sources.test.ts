import fs from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FAILURE_FORMAT, formatVersionedFile } from '@barksim/sim-core';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { findChangedSources } from '../../src/project/changed-sources.ts';

it('lists only the files that the scenario depends on', () => {
  const before = process.cwd();
  process.chdir(temporaryFolder('sources-'));
  onTestFinished(() => process.chdir(before));
  for (const folder of ['sim', 'migrations']) fs.mkdirSync(folder);
  for (const file of ['failure.json', 'db.ts', 'migrations/1.sql', 'other.sim.ts', 'other.js'])
    fs.writeFileSync(file, '');
  fs.writeFileSync('sim/own.sim.ts', "nodeProcess('../app.js'); postgres({ schema: '../migrations' });");
  fs.writeFileSync('app.js', "import './db'; name.split('.');");
  fs.utimesSync('failure.json', 1, 1);
  const changed = findChangedSources('failure.json', ['sim/own.sim.ts']);
  expect(changed.toSorted()).toEqual(['app.js', 'db.ts', 'migrations/1.sql', 'sim/own.sim.ts']);
  expect(findChangedSources('failure.json', [])).toEqual([]);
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
  fs.writeFileSync('app.js', "read('settings.json', 'b.json', 'out', 'out/profiles');");
  for (const file of ['a.json', 'app.js']) fs.utimesSync(file, 1, 1);
  expect(findChangedSources('a.json', ['app.js'])).toEqual(['settings.json']);
});
