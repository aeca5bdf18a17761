/** Tests the report for a real server that loses power. */
import { beforeEach, expect, it } from 'vitest';
import { shrinkFailure } from '@barksim/fuzzer';
import type { Failure } from '@barksim/sim-core';
import { needRedis } from '../installed-servers.ts';
import { failureOfSeed, reportFromRecordings, withScenario, writeScenario } from '../run-project.ts';

const scenarioWith = (persistence: string): string => `
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';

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

beforeEach(needRedis);

function shrink(persistence: string): Promise<Failure> {
  writeScenario(scenarioWith(persistence));
  return withScenario(async (scenario) => (await shrinkFailure(scenario, await failureOfSeed(scenario, '0')))!);
}

it('keeps the faults that a loss needs, and shows the loss from the server recording', async () => {
  const failure = await shrink('always');
  expect(failure.plan.faults).toMatchObject([{ kind: 'sync-lies' }, { kind: 'crash' }]);
  expect(await reportFromRecordings(failure)).toMatch(/cache loses unsynced writes: [\d,]+ bytes of appendonlydir/);
});

it('shrinks a power loss to a kill if the failure does not depend on a lost write', async () => {
  expect((await shrink('never')).plan.faults).toMatchObject([{ kind: 'kill' }]);
});
