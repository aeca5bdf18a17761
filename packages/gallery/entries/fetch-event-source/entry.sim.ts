import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      server: nodeProcess(new URL('server.mjs', import.meta.url)),
      client: nodeProcess(new URL('client.mjs', import.meta.url), options),
    },
    faults: ['connection-reset'],
  });

export const published = scenario('fetch-event-source');

export const control = scenario('fetch-event-source/control', {
  patch: {
    '@microsoft/fetch-event-source/lib/cjs/parse.js': {
      'onId(message.id = value)': 'message.id = value',
      'onMessage === null': 'if (message.id) onId(message.id); onMessage === null',
    },
  },
});
