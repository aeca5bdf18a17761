/** The report of a real server that loses power. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { workingDirectory } from '../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needRedis } from '../../../servers/test/installed-servers.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

const scenarioWith = (persistence: string): string => `
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { defineScenario } from 'barksim';
import { redisServer } from 'barksim/servers';

let isSet = false;

async function ask(command) {
  const socket = net.connect(6379, 'cache');
  socket.write(command + '\\r\\n');
  return String(await once(socket, 'data').finally(() => socket.end()));
}

export default defineScenario({
  name: 'cache',
  nodes: { cache: redisServer({ persistence: '${persistence}' }) },
  faults: [
    { kind: 'sync-lies', nodes: [0], at: 50_000, until: 2_000_000 },
    { kind: 'slow-disk', nodes: [0], extraMicros: 1_000, at: 50_000, until: 2_000_000 },
    { kind: 'crash', nodes: [0], at: 1_000_000, until: 1_500_000 },
  ],
  test: { steps: 1 },
  workload: { set: async () => (isSet = (await ask('SET dog Rex')).includes('OK')) },
  finalCheck: async () => assert.equal((await ask('GET dog')).includes('Rex'), isSet),
  recoversWithin: '2s',
});`;

beforeEach((context) => {
  needRedis(context);
  installPackages();
});

async function fuzz(persistence: string): Promise<{ stdout: string; file: string; kinds: string[] }> {
  fs.writeFileSync(path.join(workingDirectory(), 'cache.sim.mjs'), scenarioWith(persistence));
  const { stdout } = await barksim(['fuzz', 'cache.sim.mjs', '--seeds', '1', '--workers', '1']);
  const [, file] = /replay (\S+\.json)/.exec(stdout)!;
  const { plan } = JSON.parse(fs.readFileSync(path.join(workingDirectory(), file!), 'utf8'));
  return { stdout, file: file!, kinds: plan.faults.map(({ kind }: { kind: string }) => kind) };
}

it('keeps the faults that a loss needs, and tells the loss, also from the tape', async () => {
  const { stdout, file, kinds } = await fuzz('always');
  expect(kinds).toEqual(['sync-lies', 'crash']);
  const replay = await barksim(['replay', file], { env: { BARKSIM_REDIS: '/no/such/server' } });
  for (const text of [stdout, replay.stdout])
    expect(text).toMatch(/cache loses writes that were not synced: \d+ bytes of\s+appendonlydir/);
});

it('shrinks a power loss to a kill if the failure needs no lost write', async () => {
  expect((await fuzz('never')).kinds).toEqual(['kill']);
});
