/** Linux programs under test, with `register.py` as the server and as its client: faults, histories, stories and tapes. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { defineScenario, linearizable, type ScenarioOptions } from '@barksim/authoring';
import { register } from '@barksim/checkers';
import { withStory } from '@barksim/debugger';
import { linuxClient, linuxServer } from '@barksim/servers';
import {
  callFromEventLoop,
  failureOf,
  runSeed,
  SECOND,
  type Fault,
  type Scenario,
  type Trigger,
} from '@barksim/sim-core';
import { workingDirectory, writeProject } from '../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages run Python in the same way
import { needPython, pythonProgram } from '../../../servers/test/python-program.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

type Faults = NonNullable<ScenarioOptions<any, any>['faults']>;

const SOURCE = new URL('register.py', import.meta.url);

beforeEach(needPython);

function scenarioOf(role: string, mistake: string, faults: Faults = 'common'): Scenario {
  return defineScenario<any>({
    name: 'register',
    nodes: {
      server: linuxServer({ ...pythonProgram(SOURCE, role, mistake), port: 7000 }),
      client: linuxClient(pythonProgram(SOURCE, 'client', mistake)),
    },
    faults,
    checks: [linearizable(register())],
    duration: '15s',
  });
}

const run = (scenario: Scenario, seed = 0) => callFromEventLoop(() => runSeed(scenario, String(seed)));

it('finds an answer before its sync with the default faults, and tells the cause from the log', async () => {
  const scenario = scenarioOf('server', 'answers-first');
  for (let seed = 0; seed < 40; seed += 2) {
    const failure = failureOf(scenario, await run(scenario, seed));
    if (failure === undefined) continue;
    const { story } = await callFromEventLoop(() => withStory(scenario, failure));
    const text = story!.lines.map((line) => line.text).join('\n');
    expect(text).toMatch(/server loses power.*not synced: 4 bytes of value.*server: recovers.*client: read/s);
    expect(text).not.toContain('serves a request');
    return expect((await run(scenarioOf('server', 'none'), seed)).verdict).toBe('pass');
  }
  expect.unreachable('all seeds have passed');
});

it.each([
  ['prints:serves a', true],
  ['prints:never', false],
  ['server/syncs', true],
  ['server/answers', true],
  ['server/sends-during-sync', false],
])('knows whether a correct server has the moment %s', async (when, fires) => {
  const triggers: Trigger[] = [{ when, nodes: [0], fault: { kind: 'pause', nodes: ['it'] } }];
  const { plan } = await run(scenarioOf('server', 'none', { draw: () => ({ settings: null, faults: [], triggers }) }));
  expect(plan.faults.length > 0).toBe(fires);
});

it.each<[string, Fault, number]>([
  ['inputs', { kind: 'batched-inputs', nodes: [0], at: SECOND, maxMicros: SECOND }, 3],
  ['threads', { kind: 'stalled-threads', nodes: [0], at: SECOND, ppm: 150_000, maxMicros: SECOND / 10 }, 4],
])('lets %s race only with their fault', async (race, fault, code) => {
  expect((await run(scenarioOf('race', race, []))).violations).toEqual([]);
  expect((await run(scenarioOf('race', race, [fault]))).violations[0]?.seen).toContain(`exits with code ${code}`);
});

it('passes a reply after a half-close, and fails the writes to a peer that is gone', async () => {
  const source = new URL('connection-ends.py', import.meta.url);
  const scenario = defineScenario({
    name: 'ends',
    nodes: {
      server: linuxServer({ ...pythonProgram(source, 'server'), port: 7000 }),
      client: linuxClient(pythonProgram(source, 'client')),
    },
    faults: [{ kind: 'crash', nodes: ['server'], at: 3 * SECOND, until: 4 * SECOND }],
  });
  const [{ seen, atMicros } = {}] = (await run(scenario)).violations;
  expect(seen).toContain('client exits with code 5');
  expect(atMicros).toBeGreaterThan(4 * SECOND);
});

it('refuses a history that the client has buffered', async () => {
  await expect(run(scenarioOf('server', 'no-flush', []))).rejects.toThrow('Flush the output after each line');
});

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
  installPackages();
  const scenario = `
    import { defineScenario } from 'barksim';
    import { linuxServer } from 'barksim/servers';
    const args = [${JSON.stringify(path.join(workingDirectory(), 'src/main.py'))}, 'server', 'none'];
    export default defineScenario({ name: 'idle', nodes: { server: linuxServer({ command: '/usr/bin/python3', args, port: 7000 }) } });`;
  const source = fs.readFileSync(SOURCE, 'utf8');
  writeFiles({
    'package.json': '{}',
    'idle.sim.mjs': scenario,
    'src/main.py': 'import register',
    'src/register.py': source,
  });
  const findCachedFile = async (): Promise<number> => {
    await barksim(['run', 'idle', '--seed', '1'], { env: { BARKSIM_CACHE: 'cache' } });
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
