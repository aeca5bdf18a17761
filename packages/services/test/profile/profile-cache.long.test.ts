/** Tests how a service scenario's profile is learned and cached. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { filesIn, workingDirectory } from '../../../../testing/test-kit.ts';
import { createProject, runInProject } from '../support/run-project.ts';

const FILES = {
  'package.json': '{}',
  'port.txt': '80',
  'greeting.js': `module.exports = 'hello';`,
  'server.js': `
    const { readFileSync } = require('node:fs');
    const serve = (port) =>
      require('node:http').createServer((request, response) => {
        if (request.url === '/open') globalThis.extra ??= serve(82);
        response.end(require('./greeting'));
      }).listen(port);
    serve(Number(readFileSync('port.txt', 'utf8')));
    if (process.env.LATE) setTimeout(serve, 3000, 81);`,
  'shop.sim.mjs': `
    import http from 'node:http';
    import { defineScenario } from '@barksim/authoring';
    import { nodeProcess } from '@barksim/services';
    const { LATE = '', STEP = '80/' } = process.env;
    const define = (name) => defineScenario({
      name,
      nodes: { shop: nodeProcess('server.js', { env: { LATE } }) },
      faults: ['call-fault'],
      serialRuns: name === 'surveyed',
      test: { steps: 2, env: { STEP } },
      workload: {
        async greet({ attempt }) {
          const body = JSON.stringify({ query: 'mutation { greet }' });
          await attempt(() => new Promise((resolve, reject) => {
            const onReply = (reply) => reply.resume().on('end', resolve);
            http.request('http://shop:' + STEP, { method: 'POST' }, onReply).on('error', reject).end(body);
          }));
        },
      },
    });
    export const [shop, twin, surveyed] = ['shop', 'twin', 'surveyed'].map(define);`,
};

const write = (name: string, text: string): void => fs.writeFileSync(path.join(workingDirectory(), name), text);

beforeEach(() => {
  createProject(FILES);
  // The bundler defines this name. Without it, nothing is cached.
  vi.stubGlobal('BARKSIM_BUILD', 'test');
  return () => vi.unstubAllGlobals();
});

async function run(env: Record<string, string> = {}, scenario = 'shop', seed = 'no-faults') {
  const { verdict, fingerprint } = await runInProject('shop.sim.mjs', scenario, seed, {
    BARKSIM_CACHE: 'cache',
    ...env,
  });
  const files = filesIn('cache/profiles').map((name) => path.join(workingDirectory(), 'cache/profiles', name));
  return {
    verdict,
    fingerprint,
    // Learning writes a new file.
    inodes: files.map((file) => fs.statSync(file).ino),
    profiles: files.map((file) => JSON.parse(fs.readFileSync(file, 'utf8')).value),
  };
}

describe('the cached profile', () => {
  it('is reused by a second command, and replaced when a module, its path or other data changes', async () => {
    const first = await run();
    expect(first.profiles[0].calls).toMatchObject([{ kind: 'POST shop/ mutation greet' }]);
    write('unrelated.txt', '');
    expect(await run()).toEqual(first);

    let { inodes } = first;
    for (const change of [
      () => write('greeting.js', `module.exports = 'howdy';`),
      // The same `require` now resolves to this file instead.
      () => write('greeting', `module.exports = 'howdy';`),
      () => write('port.txt', '080'),
    ]) {
      change();
      const next = await run();
      expect(next.inodes).toHaveLength(1);
      expect(next.inodes).not.toEqual(inodes);
      ({ inodes } = next);
    }
  });

  it('is not written if no step works, because the cause may be outside of the project', async () => {
    expect((await run()).inodes).toHaveLength(1);
    expect((await run({ STEP: '81/' })).inodes).toHaveLength(1);
  });

  it('is specific to the scenario and its options, and is optional', async () => {
    const { fingerprint } = await run();
    expect((await run({ STEP: '80/other' })).inodes).toHaveLength(2);
    expect((await run({}, 'twin')).inodes).toHaveLength(3);
    expect(await run({ BARKSIM_CACHE: 'port.txt' })).toMatchObject({ verdict: 'pass', fingerprint });
  });
});

it('caches the serial-run survey until the service changes', async () => {
  const runTrial = () => run({}, 'surveyed', 'trial-0');
  const first = await runTrial();
  expect(filesIn('cache/profiles')).toEqual([expect.stringMatching(/^profile-/), expect.stringMatching(/^survey-/)]);
  expect(await runTrial()).toEqual(first);
  write('server.js', `${FILES['server.js']}\n`);
  expect((await runTrial()).inodes.slice(1)).not.toEqual(first.inodes.slice(1));
});

it('recompiles a large module only if it changes or its cache file is truncated', async () => {
  const padding = `// ${'x'.repeat(100_000)}`;
  write('greeting.js', `module.exports = 'howdy'; ${padding}`);
  const first = await run();
  const file = path.join(workingDirectory(), 'cache/modules', filesIn('cache/modules')[0]!);
  const { ino } = fs.statSync(file);
  expect([await run(), fs.statSync(file).ino]).toEqual([first, ino]);
  fs.truncateSync(file, 1_000);
  expect(await run()).toEqual(first);
  write('greeting.js', `throw new Error('changed'); ${padding}`);
  expect((await run()).verdict).not.toBe('pass');
});

describe('the test', () => {
  it('waits for a port that opens long after the first one', async () => {
    const { verdict, profiles } = await run({ LATE: '1', STEP: '81/' });
    expect([verdict, profiles[0].pace.ports]).toEqual(['pass', { shop: [80, 81] }]);
  });

  it('does not wait for a port that its own step opens', async () => {
    const { profiles } = await run({ STEP: '80/open' });
    expect(profiles[0].pace.ports).toEqual({ shop: [80] });
  });
});
