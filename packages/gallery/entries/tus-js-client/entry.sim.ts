import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      client: nodeProcess(new URL('client.mjs', import.meta.url), { waitFor: ['server:80'], ...options }),
      server: nodeProcess(new URL('server.mjs', import.meta.url)),
    },
    faults: { kinds: [], orderedMessages: true },
    duration: '10s',
  });

export const published = scenario('tus-js-client');

export const control = scenario('tus-js-client/control', {
  patch: {
    'tus-js-client/lib.es5/node/httpStack.js': {
      "req.on('error', function (err) {": "req.on('error', function (err) { if (req.aborted) return;",
    },
  },
});
