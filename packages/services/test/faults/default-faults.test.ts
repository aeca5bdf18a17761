import { expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, learnAndDraw, targetsOf, type Fault, type NodeId } from '@barksim/sim-core';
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

type Nodes = Parameters<typeof defineScenario>[0]['nodes'];

async function faultsOf(nodes: Nodes, on?: string[]): Promise<Fault[]> {
  const scenario = defineScenario({ name: 'shop', nodes, duration: '2s', ...(on && { faults: { on } }) });
  const plans = await callFromEventLoop(() =>
    Array.from({ length: 50 }, (_, seed) => learnAndDraw(scenario, String(seed))),
  );
  return plans.flatMap(({ faults }) => faults);
}

/** Returns the names of the nodes that crash in a sample of seeds. */
async function crashed(nodes: Nodes, on?: string[]): Promise<string[]> {
  const targets = (await faultsOf(nodes, on)).filter(({ kind }) => kind === 'crash').flatMap(targetsOf);
  return Object.keys(nodes).filter((_, id: NodeId) => targets.includes(id));
}

it.each(['buyer', 'mailWorker', 'client'])('crashes every node, even one named %s', async (name) => {
  expect(await crashed({ shop, store, [name]: caller('shop') })).toEqual(['shop', 'store', name]);
});

it('never crashes a stub', async () => {
  expect(await crashed({ shop, store: stub(store), buyer: stub(caller('shop')) })).toEqual(['shop']);
});

it('crashes the groups that the scenario lists', async () => {
  expect(await crashed({ shop, store, buyer: caller('shop') }, ['store'])).toEqual(['store']);
});

it('runs fault rounds on processes that call each other, but not on a chain of services', async () => {
  const nodesInRounds = async (nodes: Nodes): Promise<readonly NodeId[] | undefined> => {
    const scenario = defineScenario({ name: 'shop', nodes, duration: '2s' });
    return (await callFromEventLoop(() => learnAndDraw(scenario, '2'))).rounds?.nodes;
  };
  const peer = processOf(
    'peer',
    `import dgram from 'node:dgram';
    dgram.createSocket('udp4').bind(7).send('ping', 7, 'peer1');`,
  );
  expect(await nodesInRounds({ peer: [2, peer], store, buyer: caller('store') })).toEqual([0, 1]);
  expect(await nodesInRounds({ shop, store, buyer: caller('shop') })).toBeUndefined();
});

it('draws datagram faults for UDP traffic, and connection faults for TCP traffic', async () => {
  const ofConnections = ['connection-reset', 'dual-stack', 'no-keep-alive', 'refused-connections', 'slow-reader'];
  const ofDatagrams = ['duplication', 'loss', 'reorder'];
  const peer = processOf(
    'peer',
    `import dgram from 'node:dgram';
    const socket = dgram.createSocket('udp4').bind(7);
    setInterval(() => socket.send('ping', 7, 'peer1'), 500);`,
  );
  const drawnFor = async (nodes: Nodes): Promise<string[]> => {
    const kinds = new Set<string>((await faultsOf(nodes)).map(({ kind }) => kind));
    return [...ofConnections, ...ofDatagrams].filter((kind) => kinds.has(kind));
  };
  expect(await drawnFor({ peer: [2, peer] })).toEqual(ofDatagrams);
  expect(await drawnFor({ peer: [2, peer], store, buyer: caller('store') })).toEqual([
    ...ofConnections,
    ...ofDatagrams,
  ]);
  expect(await drawnFor({ store, buyer: caller('store') })).toEqual(ofConnections);
});
