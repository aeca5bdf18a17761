import { expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, learnAndDraw, targetsOf, type NodeId } from '@barksim/sim-core';
import { stub } from '../../src/index.ts';
import { processOf } from '../support/run-programs.ts';

const serve = (handler: string): string => `
  import net from 'node:net';
  net.createServer((socket) => { ${handler}; socket.end('ok'); }).listen(80);`;
const call = (host: string): string => `net.connect(80, '${host}').on('error', () => {}).resume()`;
const caller = (host: string) =>
  processOf('caller', `import net from 'node:net'; setInterval(() => ${call(host)}, 500);`);

const shop = processOf('shop', serve(call('store')));
const store = processOf('store', serve(''));

/** Returns the names of the nodes that crash in any of some seeds. */
async function crashed(nodes: Parameters<typeof defineScenario>[0]['nodes'], on?: string[]): Promise<string[]> {
  const scenario = defineScenario({ name: 'shop', nodes, duration: '2s', ...(on && { faults: { on } }) });
  const plans = await callFromEventLoop(() =>
    Array.from({ length: 50 }, (_, seed) => learnAndDraw(scenario, String(seed))),
  );
  const targets = plans.flatMap(({ faults }) => faults.filter(({ kind }) => kind === 'crash').flatMap(targetsOf));
  return Object.keys(nodes).filter((_, id: NodeId) => targets.includes(id));
}

it.each(['buyer', 'mailWorker', 'client'])('crashes every node, also one that is named %s', async (name) => {
  expect(await crashed({ shop, store, [name]: caller('shop') })).toEqual(['shop', 'store', name]);
});

it('crashes no stub', async () => {
  expect(await crashed({ shop, store: stub(store), buyer: stub(caller('shop')) })).toEqual(['shop']);
});

it('crashes the groups that the scenario names', async () => {
  expect(await crashed({ shop, store, buyer: caller('shop') }, ['store'])).toEqual(['store']);
});
