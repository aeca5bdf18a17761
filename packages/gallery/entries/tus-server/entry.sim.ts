import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      client: nodeProcess(new URL('client.mjs', import.meta.url), { waitFor: ['server:80'] }),
      server: nodeProcess(new URL('server.mjs', import.meta.url), options),
    },
    faults: [],
    duration: '10s',
    network: { fifo: true },
  });

export const published = scenario('tus-server');

export const control = scenario('tus-server/control', {
  patch: { '@tus/server/dist/lockers/MemoryLocker.js': { 'setImmediate(': '((retry) => setTimeout(retry, 10))(' } },
});
