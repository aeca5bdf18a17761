import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      // The same bug can also crash the process, but this scenario is looking for a client that hangs.
      client: nodeProcess(new URL('client.mjs', import.meta.url), {
        waitFor: ['zookeeper:2181'],
        onError: 'restart',
        ...options,
      }),
      zookeeper: nodeProcess(new URL('zookeeper.mjs', import.meta.url)),
    },
    faults: { kinds: ['connection-reset'], orderedMessages: true },
    duration: '60s',
  });

export const published = scenario('node-zookeeper-client');

export const control = scenario('node-zookeeper-client/control', {
  patch: {
    'node-zookeeper-client/lib/ConnectionManager.js': {
      'onSocketConnected = function () {': 'onSocketConnected = function () { this.pendingBuffer = null;',
    },
  },
});
