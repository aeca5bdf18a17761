import { expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, SeededStreams, targetsOf, type NodeId } from '@barksim/sim-core';
import { processOf } from './support/run-programs.ts';

const serve = (handler: string): string => `
  import fs from 'node:fs';
  import net from 'node:net';
  net.createServer((socket) => { ${handler}; socket.end('ok'); }).listen(80);`;
const call = (host: string): string => `net.connect(80, '${host}').on('error', () => {}).resume()`;
const caller = (host: string) =>
  processOf('caller', `import net from 'node:net'; setInterval(() => ${call(host)}, 500);`);

const shop = processOf('shop', serve(call('store')));
const inMemory = processOf('store', serve(''));
const onDisk = processOf('store', serve(`fs.writeFileSync('orders', '1')`));

/** Returns the names of the nodes that crash in any of some seeds. */
async function crashed(nodes: Parameters<typeof defineScenario>[0]['nodes'], on?: string[]): Promise<string[]> {
  const scenario = defineScenario({ name: 'shop', nodes, duration: '2s', ...(on && { faults: { on } }) });
  const plans = await callFromEventLoop(() =>
    Array.from({ length: 50 }, (_, seed) => scenario.draw(new SeededStreams(String(seed)))),
  );
  const targets = plans.flatMap(({ faults }) => faults.filter(({ kind }) => kind === 'crash').flatMap(targetsOf));
  return Object.keys(nodes).filter((_, id: NodeId) => targets.includes(id));
}

it('crashes a service, but neither its client nor a store in memory behind it', async () => {
  expect(await crashed({ shop, store: inMemory, buyer: caller('shop') })).toEqual(['shop']);
});

it('crashes a store that writes files, and a worker', async () => {
  const nodes = { shop, store: onDisk, buyer: caller('shop'), mailWorker: caller('store') };
  expect(await crashed(nodes)).toEqual(['shop', 'store', 'mailWorker']);
});

it('crashes a server that only clients call', async () => {
  expect(await crashed({ store: inMemory, buyer: caller('store') })).toEqual(['store']);
});

it('crashes a user that only stays connected, unless it takes part in the checks', async () => {
  const chat = processOf(
    'chat',
    `import net from 'node:net'; net.createServer((socket) => socket.write('hi')).listen(80);`,
  );
  const connect = `import net from 'node:net'; ${call('chat')};`;
  const reader = processOf('reader', `import { expose } from 'barksim/inside'; expose('read', () => 0); ${connect}`);
  expect(await crashed({ chat, user: processOf('user', connect), reader })).toEqual(['chat', 'user']);
});

it('crashes the groups that the scenario names', async () => {
  expect(await crashed({ shop, store: inMemory, buyer: caller('shop') }, ['store'])).toEqual(['store']);
});
