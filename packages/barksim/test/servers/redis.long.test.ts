/** The real Redis in the command line. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { workingDirectory } from '../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needPostgres, needRedis } from '../../../servers/test/installed-servers.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

const SCENARIO = `
import { once } from 'node:events';
import net from 'node:net';
import { defineScenario } from 'barksim';
import { redisServer } from 'barksim/servers';

export default defineScenario({
  name: 'cache',
  nodes: { cache: redisServer() },
  async finalCheck() {
    const socket = net.connect(6379, 'cache');
    socket.write('RPUSH dogs Rex Bello\\r\\n');
    await once(socket, 'data');
    socket.end();
  },
});`;

beforeEach((context) => {
  needRedis(context);
  installPackages();
  fs.writeFileSync(path.join(workingDirectory(), 'cache.sim.mjs'), SCENARIO);
});

it('answers a query in the debugger with the data at that event, and forgets what a query writes', async () => {
  const commands = ['query DEL dogs', 'query LRANGE dogs 0 -1', 'goto 1', 'query cache LRANGE dogs 0 -1'];
  const input = ['goto 100', ...commands, ''].join('\n');
  const { stdout } = await barksim(['debug', 'cache.sim.mjs', '--seed', 'no-faults', '--lines'], { input });
  expect(stdout).toMatch(/DEL dogs\n1\n.*\n"Rex"\n"Bello"\n[^]*\n\(empty\)\n/);
});

it('answers queries without the name of a node beside PostgreSQL', async (context) => {
  needPostgres(context);
  const scenario = SCENARIO.replace('{ redisServer', '{ postgresServer, redisServer').replace(
    'nodes: {',
    'nodes: { db: postgresServer(),',
  );
  fs.writeFileSync(path.join(workingDirectory(), 'both.sim.mjs'), scenario);
  const input = 'goto 100\nquery ECHO dog\nquery select 6 * 7\n';
  const { stdout } = await barksim(['debug', 'both.sim.mjs', '--seed', 'no-faults', '--lines'], { input });
  expect(stdout).toMatch(/ECHO dog\n"dog"\n[^]*\n42\n/);
});

it('refuses Valkey 9 by its name', async () => {
  // The servers of root run as the user nobody.
  fs.chmodSync(workingDirectory(), 0o755);
  const binary = path.join(workingDirectory(), 'redis-server');
  fs.writeFileSync(binary, '#!/bin/sh\necho Valkey server v=9.1.0 sha=0:0\n', { mode: 0o755 });
  const { status, stderr } = await barksim(['run', 'cache.sim.mjs'], { env: { BARKSIM_REDIS: binary } });
  expect(stderr.replaceAll(/\s+/g, ' ')).toContain('is not Redis 7 to 8, but Valkey 9.1.0');
  expect(status).toBe(2);
});

it.each([
  ['gets no warning if it misses the data', ':0', false],
  ['gets a warning if it cannot fail', ':9', true],
])('a final check %s after a wipe of Redis', async (_what, wrongReply, isWarned) => {
  const scenario = SCENARIO.replace(
    /async finalCheck[^]*/,
    `faults: [],
    workload: { add: () => ask('SET dog Rex') },
    finalCheck: async () => !(await ask('EXISTS dog')).startsWith('${wrongReply}'),
  });
  async function ask(command) {
    const socket = net.connect(6379, 'cache');
    socket.write(command + '\\r\\n');
    return String(await once(socket, 'data').finally(() => socket.end()));
  }`,
  );
  fs.writeFileSync(path.join(workingDirectory(), 'cache.sim.mjs'), scenario);
  const { status, stdout } = await barksim(['fuzz', 'cache.sim.mjs', '--seeds', '1', '--workers', '1']);
  expect([status, stdout.includes('checks/notice-loss')]).toEqual([0, isWarned]);
});
