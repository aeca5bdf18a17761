import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      client: nodeProcess(new URL('client.mjs', import.meta.url), { waitFor: ['broker:5672'], ...options }),
      broker: nodeProcess(new URL('broker.mjs', import.meta.url)),
    },
    // The client's watchdog needs 20 seconds after the last fault.
    faults: { kinds: ['connection-reset'], until: '24s', orderedMessages: true },
    duration: '45s',
  });

export const published = scenario('rhea');

export const control = scenario('rhea/control', {
  patch: {
    'rhea/lib/connection.js': {
      '.init = function (socket) {':
        '.init = function (socket) { this.frame_size = this.chunks = this.previous_input = undefined;',
    },
  },
});
