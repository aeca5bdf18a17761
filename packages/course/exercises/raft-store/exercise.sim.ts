/** Three servers and three clients. The clients read and write five shared keys, retrying until they get an answer. */
import { always, defineScenario, linearizable, MILLISECOND, progress, storeClients, type Fault } from 'barksim';
import { server, type Message } from './raft.ts';

const client = storeClients<Message>({
  request: (request, node, attempt) => [node.group('server')[attempt % 3]!, request],
  answers: { answer: (message) => message },
  keys: ['a', 'b', 'c', 'd', 'e'],
  timeout: '25ms',
  attempts: Infinity,
});

const nodes = { server: [3, server], client: [3, client] } as const;

/** Restarts all servers at the same time, so only the data on disk survives. */
const powerCut: Fault = {
  kind: 'crash',
  nodes: ['server1', 'server2', 'server3'],
  at: 1_000 * MILLISECOND,
  until: 1_100 * MILLISECOND,
};

export default defineScenario({
  name: 'raft-store',
  duration: '3s',
  nodes,
  network: { duplicatePpm: 200_000, duplicateSpreadMicros: 300_000 },
  faults: {
    kinds: ['crash', 'partition', 'isolation', 'pause', 'loss', powerCut],
    // Lets faults target the leader.
    roles: { leader: ({ server }) => server.find(({ isUp, state }) => isUp && state.role === 'leader') },
  },
  checks: [linearizable(), progress({ within: '1200ms' })],
});

export const withoutFaults = defineScenario({
  name: 'raft-store-without-faults',
  duration: '1s',
  nodes,
  faults: [],
  checks: [
    always('the log has at most 20 entries', (_nodes, { node }) => {
      const count = node?.state.log?.entries.length ?? 0;
      return count <= 20 || `${node!.name} has ${count} entries in its log`;
    }),
  ],
});
