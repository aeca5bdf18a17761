import { expect, it } from 'vitest';
import { defineScenario, uniqueResults } from '@barksim/authoring';
import { callFromEventLoop, runSeed, type RunReport } from '@barksim/sim-core';
import { nodeProcess } from '@barksim/services';
import { redisServer } from '../../src/index.ts';
import { needRedis } from '../installed-servers.ts';

const client = nodeProcess(new URL('counter-client.ts', import.meta.url), { waitFor: ['server:6379'] });

const run = (scenario: ReturnType<typeof defineScenario>, seed = '1', bug?: string): Promise<RunReport> =>
  callFromEventLoop(() => runSeed(scenario, seed, bug === undefined ? {} : { bug }));

it('only loses writes in a crash if Redis does not sync them', async (context) => {
  needRedis(context);
  const counter = defineScenario({
    name: 'test/redis',
    nodes: { server: redisServer(), client },
    faults: { on: ['server'], kinds: ['crash'] },
    bugs: { 'syncs each second': { server: redisServer({ persistence: 'everysec' }) } },
    checks: [uniqueResults()],
  });
  expect((await run(counter)).violations).toEqual([]);
  expect((await run(counter, '1', 'syncs each second')).violations[0]?.seen).toMatch(
    /^client got \d+ twice \(op\d+ and op\d+\)$/,
  );
});
