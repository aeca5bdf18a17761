/** The servers as nodes of a scenario, with the clients that users have. */
import { expect, it } from 'vitest';
import { defineScenario, uniqueResults } from '@barksim/authoring';
import { callFromEventLoop, runSeed, SECOND, type RunReport } from '@barksim/sim-core';
import { nodeProcess, type NodeProcess } from '@barksim/services';
import { SLOW } from '../../../../test-kit.ts';
import { kafkaServer, redisServer } from '../../src/index.ts';

const client = (name: string, port: number): NodeProcess =>
  nodeProcess(new URL(`${name}-client.ts`, import.meta.url), { waitFor: [`server:${port}`] });

const run = (scenario: ReturnType<typeof defineScenario>, seed = '1', bug?: string): Promise<RunReport> =>
  callFromEventLoop(() => runSeed(scenario, seed, bug === undefined ? {} : { bug }));

it('serves a client of Kafka', async () => {
  const report = await run(
    defineScenario({
      name: 'test/kafka',
      nodes: { server: kafkaServer(), client: client('kafka', 9092) },
      faults: [],
      duration: 10 * SECOND,
    }),
  );
  expect(report.violations).toEqual([]);
  expect(report.coverage).toMatchObject({ done: 1 });
});

it('loses writes of Redis at a crash only if Redis does not sync them', SLOW, async () => {
  const counter = defineScenario({
    name: 'test/redis',
    nodes: { server: redisServer(), client: client('redis', 6379) },
    faults: { on: ['server'], kinds: ['crash'] },
    bugs: { 'syncs each second': { server: redisServer({ persistence: 'everysec' }) } },
    checks: [uniqueResults()],
  });
  expect((await run(counter)).violations).toEqual([]);
  expect((await run(counter, '1', 'syncs each second')).violations[0]?.seen).toMatch(/^client got \d+ twice$/);
});
