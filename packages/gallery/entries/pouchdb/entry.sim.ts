import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      app: nodeProcess(new URL('app.mjs', import.meta.url), { waitFor: ['couchdb:5984'], ...options }),
      couchdb: nodeProcess(new URL('couchdb.mjs', import.meta.url)),
    },
    faults: { kinds: ['connection-reset'], orderedMessages: true },
    network: { delay: { kind: 'uniform', minMicros: 100_000, maxMicros: 120_000 } },
  });

export const published = scenario('pouchdb');

export const control = scenario('pouchdb/control', {
  patch: {
    'pouchdb-replication/lib/index.js': { '  src.info().then(': '  ((report) => src.info().then(report, () => {}))(' },
  },
});
