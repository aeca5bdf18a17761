import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      broker: nodeProcess(new URL('broker.mjs', import.meta.url), options),
      subscriber: nodeProcess(new URL('subscriber.mjs', import.meta.url), { waitFor: ['broker:1883'] }),
    },
    faults: { kinds: ['connection-reset'], orderedMessages: true },
    network: { delay: { kind: 'uniform', minMicros: 100_000, maxMicros: 120_000 } },
  });

export const published = scenario('aedes');

export const control = scenario('aedes/control', {
  patch: {
    'aedes-persistence/asyncPersistence.js': {
      '(temp.brokerId ===': '(packet.brokerId !== undefined && temp.brokerId ===',
    },
  },
});
