import { defineScenario, nodeProcess, progress, stub, uniqueResults } from 'barksim';

const server = (replace = {}) =>
  nodeProcess('./src/server.ts', { env: ({ peers }) => ({ SERVERS: peers.join() }), replace });

export default defineScenario({
  name: 'counter',
  nodes: {
    server: [3, server()],
    client: [2, stub('./sim/client.ts', { env: ({ hosts }) => ({ SERVERS: hosts['server']!.join() }) })],
  },
  duration: '5s',
  faults: 'all',
  checks: [uniqueResults(), progress()],
  bugs: {
    'no-fsync': { server: server({ '{ flush: true }': '{}', 'fsyncSync(directory);': '' }) },
    'ignores-votes': { server: server({ 'latestOf(votes)': 'state' }) },
  },
});
