import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const server = nodeProcess(new URL('server.mjs', import.meta.url));

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      client: nodeProcess(new URL('client.mjs', import.meta.url), { waitFor: ['first:4222'], ...options }),
      first: server,
      second: server,
    },
    faults: { kinds: ['pause'], on: ['first'], timeouts: ['20s'] },
    duration: '30s',
  });

export const published = scenario('nats-transport-node');

export const control = scenario('nats-transport-node/control', {
  patch: { '@nats-io/transport-node/lib/node_transport.js': { '(undefined, true)': '(undefined, false)' } },
});
