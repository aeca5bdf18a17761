import { beforeEach, expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { natsServer } from '../../src/index.ts';
import { needNats } from '../installed-servers.ts';
import { runCluster } from './run-cluster.ts';

const CLIENT = `
  import { connect } from '@nats-io/transport-node';
  const ask = async (nats, subject, body) =>
    (await nats.request(subject, JSON.stringify(body), { timeout: 5000 })).json();`;

beforeEach((context) => void needNats(context));

it('serves any login immediately with a single node, using the given port and settings', async () => {
  const server = natsServer({ port: 4223, settings: { max_payload: 4096, jetstream: { domain: 'shop' } } });
  const program = `${CLIENT}
    const nats = await connect({ servers: 'member1:4223', user: 'ann', pass: 'any' });
    nats.subscribe('double', { callback: (error, message) => message.respond(String(2 * message.json())) });
    console.log(await ask(nats, 'double', 21), nats.info.max_payload, (await ask(nats, '$JS.API.INFO')).domain);`;
  expect(await runCluster(program, { members: [1, server], seconds: 1 })).toEqual(['42 4096 shop']);
});

it('keeps a replicated stream when the only node that a client was given crashes', async () => {
  const program = `${CLIENT}
    const open = (servers) => connect({ servers, waitOnFirstConnect: true, pingInterval: 1000, timeout: 1000 });
    const [nats] = await Promise.all(['member1', 'member2', 'member3'].map(open));
    const { error } = await ask(nats, '$JS.API.STREAM.CREATE.orders', { name: 'orders', num_replicas: 3 });
    if (error !== undefined) throw new Error(error.description);
    await at(24);
    console.log((await ask(nats, 'orders', 'tea')).seq);
    await at(45);
    console.log((await ask(nats, 'orders', 'milk')).seq);`;
  const printed = await runCluster(program, {
    members: [3, natsServer()],
    seconds: 46,
    faults: [{ kind: 'crash', nodes: ['member1'], at: 25 * SECOND }],
  });
  expect(printed).toEqual(['1', '2']);
});

it('reports an unknown NATS setting', async () => {
  const run = runCluster('', { members: [1, natsServer({ settings: { max_size: 1 } })], seconds: 1 });
  await expect(run).rejects.toThrow(/does not start.*unknown field "max_size"/s);
});
