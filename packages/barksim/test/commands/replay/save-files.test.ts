/** Tests `replay --save-files` with a Node.js process. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory, writeProject } from '../../../../../testing/test-kit.ts';
import { barksim } from '../../support/run-barksim.ts';
import { readProjectFile, saveFailure, writeTinyProject } from '../../support/tiny-project.ts';

/** Appends a synced digit and an unsynced `x` at each start, and fails at the third. */
const STORE = `
  import fs from 'node:fs';
  if (!fs.existsSync('log')) {
    fs.mkdirSync('empty');
    fs.symlinkSync('log', 'current');
    fs.fsyncSync(fs.openSync('.'));
  }
  fs.appendFileSync('log', '1', { flush: true });
  fs.appendFileSync('log', 'x');
  if (fs.statSync('log').size > 4) throw new Error('too long');
  setInterval(() => {}, 1000);
`;
const SCENARIO = `
  import { defineScenario, nodeProcess } from 'barksim';
  export default defineScenario({
    name: 'store',
    nodes: { store: nodeProcess('./store.mjs') },
    faults: [
      { kind: 'crash', nodes: ['store'], at: 1e6, until: 2e6 },
      { kind: 'kill', nodes: ['store'], at: 3e6, until: 4e6 },
    ],
    duration: '5s',
  });
`;

it('saves the files that each restart found, before the program changed them', SLOW, async () => {
  writeProject({ 'store.mjs': STORE, 'store.sim.mjs': SCENARIO });
  const { status, stdout } = await barksim(['replay', await saveFailure(['store']), '--save-files', 'crashed']);
  const folders = Array.from(stdout.matchAll(/crashed\/store-\d+/g), ([folder]) => `${folder}/app`);
  expect(status).toBe(1);
  expect(stdout).toContain('To get the files, replay with --save-files DIR');
  expect(folders.map((folder) => readProjectFile(`${folder}/log`))).toEqual(['1', '11x']);
  expect(filesIn(folders[0]!)).toEqual(['current', 'empty', 'log']);
  expect(fs.readlinkSync(path.join(workingDirectory(), folders[0]!, 'current'))).toBe('log');
});

it.each([
  ['notes', 'notes is not empty'],
  ['notes/mine.txt', 'cannot write to the directory notes/mine.txt'],
  ['new', 'nothing was saved, because no Node.js process or Linux program restarts'],
])('changes nothing if it cannot save to %s', async (directory, problem) => {
  writeTinyProject();
  writeProject({ 'notes/mine.txt': 'mine' });
  const file = await saveFailure();
  const before = filesIn('.');
  const { status, stderr } = await barksim(['replay', file, '--save-files', directory]);
  expect([status, stderr]).toEqual([2, expect.stringContaining(`--save-files: ${problem}`)]);
  expect([filesIn('.'), filesIn('notes')]).toEqual([before, ['mine.txt']]);
});
