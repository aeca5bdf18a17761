/** Linux programs in the command line: `--maelstrom`, and the profile cache, which only the bundle has. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { findCache } from '@barksim/processes';
import { workingDirectory, writeProject } from '../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages run Python in the same way
import { needPython } from '../../../servers/test/python-program.ts';
import { barksim } from '../support/run-barksim.ts';

const SOURCE = new URL('../../../servers/test/linux/register.py', import.meta.url);

beforeEach(needPython);

it('replays a failure for Maelstrom only with its command, and notices the fix of an imported module', async () => {
  const node = fs.readFileSync(new URL('../../../servers/test/maelstrom/node.py', import.meta.url), 'utf8');
  writeFiles({ 'main.py': 'import node', 'node.py': node });
  const command = ['/usr/bin/python3', 'main.py', 'echo', 'wrong-echo', '--maelstrom', 'echo', '--duration', '1s'];
  const [, file] = /replay (\S+)/.exec((await barksim(['run', ...command, '--seed', '1'])).stdout)!;
  expect(await barksim(['replay', file!])).toMatchObject({ status: 2, stderr: expect.stringContaining('--programs') });
  expect(await barksim(['replay', file!, '--programs', ...command])).toMatchObject({ status: 1 });
  writeFiles({ 'node.py': node.replace('wrong-echo', 'fixed') });
  expect(await barksim(['replay', file!, '--programs', ...command])).toMatchObject({ status: 0 });
});

it('caches the rehearsal until a file changes that the program has read', async () => {
  // Only the profiles start empty, so the supervisor is not compiled again.
  for (const folder of [findCache('servers'), path.join(workingDirectory(), 'cache')])
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  fs.symlinkSync(findCache('servers'), path.join(workingDirectory(), 'cache/servers'));
  const scenario = `
    import { defineScenario } from 'barksim';
    import { linuxServer } from 'barksim/servers';
    const args = ['-S', ${JSON.stringify(path.join(workingDirectory(), 'src/main.py'))}, 'server', 'none'];
    export default defineScenario({ name: 'idle', duration: '2s', nodes: { server: linuxServer({ command: '/usr/bin/python3', args, port: 7000 }) } });`;
  const source = fs.readFileSync(SOURCE, 'utf8');
  writeFiles({
    'package.json': '{}',
    'idle.sim.mjs': scenario,
    'src/main.py': 'import register',
    'src/register.py': source,
  });
  const findCachedFile = async (): Promise<number> => {
    await barksim(['run', 'idle', '--seed', '1'], { cache: 'cache' });
    const folder = path.join(workingDirectory(), 'cache/profiles');
    return fs.statSync(path.join(folder, fs.readdirSync(folder)[0]!)).ino;
  };
  const first = await findCachedFile();
  expect(await findCachedFile()).toBe(first);
  writeFiles({ 'src/register.py': `${source}\n` });
  expect(await findCachedFile()).not.toBe(first);
});

function writeFiles(files: Readonly<Record<string, string>>): void {
  // The user of a server must be able to enter it.
  fs.chmodSync(workingDirectory(), 0o755);
  writeProject(files);
}
