import { expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { nodeProcess } from '@barksim/services';
import { callFromEventLoop, runSeed, SECOND, type Fault, type RunReport } from '@barksim/sim-core';
import { sampled, SLOW } from '../../../../testing/test-kit.ts';
import { loadBalancer } from '../../src/index.ts';

function run(fault: Fault, replace: Readonly<Record<string, string>> = {}): Promise<RunReport> {
  const scenario = defineScenario({
    name: 'test/load-balancer',
    nodes: {
      front: loadBalancer('shop:3000'),
      shop: [2, nodeProcess(new URL('balanced-service.ts', import.meta.url), { replace })],
      client: [2, nodeProcess(new URL('balanced-client.ts', import.meta.url), { waitFor: ['front:80'] })],
    },
    faults: [fault],
    duration: '4s',
    rules: { disable: ['process/stops-gracefully'] },
  });
  return callFromEventLoop(() => runSeed(scenario, '1'));
}

const DEPLOY: Fault = { kind: 'deploy', nodes: ['shop1', 'shop2'], changesAddress: true, at: SECOND };

it('loses no requests during a deploy if the service stops gracefully', SLOW, async () => {
  const { violations, coverage } = await run(DEPLOY);
  expect(violations).toEqual([]);
  expect(coverage).toMatchObject({ 'effect/deploy': 2, upgraded: 2 });
});

it('responds with 502 to a request that a service drops when it stops', async () => {
  const { violations } = await run(DEPLOY, { "process.on('SIGTERM', () => server.close());": '' });
  expect(violations).toMatchObject([{ property: 'no request is lost', seen: expect.stringMatching(/Bad Gateway/) }]);
});

it.each(sampled(['crash', 'kill'] as const, 1))(
  'avoids an instance during a %s, and uses it again afterwards',
  async (kind) => {
    const { violations, coverage } = await run({ kind, nodes: ['shop1'], at: 0, until: 1.5 * SECOND });
    expect(violations).toEqual([]);
    expect(coverage['answered by shop1']).toBeGreaterThan(0);
  },
);

it('needs a group and a port', () => {
  expect(() => loadBalancer('shop')).toThrow(/invalid target "shop": expected a group and a port/);
});

it('refuses a group that the scenario does not have', () => {
  const scenario = defineScenario({ name: 'misspelled', nodes: { front: loadBalancer('shp:3000') }, faults: [] });
  expect(() => scenario.build({ settings: null, faults: [] })).toThrow("unknown group 'shp' in loadBalancer()");
});
