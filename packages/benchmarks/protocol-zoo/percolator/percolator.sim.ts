// Percolator (Peng and Dabek, OSDI 2010): transactions across shards, with timestamps from one oracle.
import { defineScenario, progress, serializable, transactionClients } from 'barksim';
import { gateway } from './gateway.ts';
import type { Message } from './messages.ts';
import { oracle } from './oracle.ts';
import { shard } from './shard.ts';

const client = transactionClients<Message>({
  request: (request, node) => [node.random.pick(node.group('gateway')), request],
  answers: { answer: (message) => message, aborted: ({ id }) => ({ id, outcome: 'refused' }) },
  attempts: 1,
  timeout: '300ms',
});

export default defineScenario({
  name: 'percolator',
  nodes: { oracle, shard: [3, shard], gateway: [2, gateway], client: [3, client] },
  checks: [serializable(), progress()],
});
