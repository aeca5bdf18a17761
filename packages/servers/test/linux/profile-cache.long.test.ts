import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { findCache } from '@barksim/processes';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { needPython } from '../python-program.ts';
import { withScenario, writeScenario } from '../run-project.ts';

beforeEach(needPython);

it('caches the profiling run until a file that the program read changes', async () => {
  // The bundler defines this name. Without it, nothing is cached.
  vi.stubGlobal('BARKSIM_BUILD', 'test');
  onTestFinished(() => void vi.unstubAllGlobals());
  // The server's user must be able to access the folder.
  fs.chmodSync(workingDirectory(), 0o755);
  // Only the profiles start empty, so the supervisor is not compiled again.
  for (const folder of [findCache('servers'), path.join(workingDirectory(), 'cache')])
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  fs.symlinkSync(findCache('servers'), path.join(workingDirectory(), 'cache/servers'));
  writeScenario(`
    import { linuxServer } from '@barksim/servers';
    const args = ['-S', ${JSON.stringify(path.join(workingDirectory(), 'src/main.py'))}, 'server', 'none'];
    export default defineScenario({ name: 'idle', duration: '2s',
      nodes: { server: linuxServer({ command: '/usr/bin/python3', args, port: 7000 }) } });`);
  const source = fs.readFileSync(new URL('register.py', import.meta.url), 'utf8');
  writeProject({ 'src/main.py': 'import register', 'src/register.py': source });
  const findCachedFile = async (): Promise<number> => {
    await withScenario((scenario) => callFromEventLoop(() => runSeed(scenario, '1')), { BARKSIM_CACHE: 'cache' });
    const folder = path.join(workingDirectory(), 'cache/profiles');
    return fs.statSync(path.join(folder, fs.readdirSync(folder)[0]!)).ino;
  };
  const first = await findCachedFile();
  expect(await findCachedFile()).toBe(first);
  writeProject({ 'src/register.py': `${source}\n` });
  expect(await findCachedFile()).not.toBe(first);
});
