/**
 * A sharded store: each key is owned by one of three servers, and moves between them while clients use it. The record
 * of executed requests moves with the key. Otherwise, a request retried after a move would execute twice.
 */
import { defineScenario, linearizable, MILLISECOND, program, progress, storeClients } from 'barksim';
import type { Node, NodeId, StoreRequest } from 'barksim';

interface Shard {
  key: string;
  epoch: number;
  owner: NodeId;
  value: string | null;
  /** The id of each client's last `put`. */
  done: Record<NodeId, number>;
}

type Message =
  | StoreRequest
  | { type: 'answer'; id: number; result: string | null }
  | { type: 'not-owner'; id: number }
  | { type: 'move'; key: string; to: NodeId }
  | { type: 'shard'; shard: Shard };

const rules = {
  owns: ({ owner }: Shard, id: NodeId) => owner === id,
  pack: (shard: Shard) => shard,
};

const createServer = ({ owns, pack } = rules) => {
  function serve(shards: Record<string, Shard>, request: StoreRequest, client: NodeId, node: Node<Message>): void {
    const { id, key } = request;
    const shard = shards[key]!;
    if (!owns(shard, node.id)) return node.send(client, { type: 'not-owner', id });
    if (request.type === 'put' && id > (shard.done[client] ?? 0)) {
      shard.value = request.value;
      shard.done[client] = id;
      node.disk.cell(key).write(shard);
    }
    node.sendWhenDurable(client, { type: 'answer', id, result: request.type === 'get' ? shard.value : null });
  }
  return program({
    start(node: Node<Message>) {
      node.after('10ms', 'hand-over');
      const first = { epoch: 0, owner: node.find('server1'), value: null, done: {} };
      const shards = ['x', 'y'].map((key) => [key, node.disk.cell<Shard>(key).read() ?? { key, ...first }]);
      return Object.fromEntries(shards) as Record<string, Shard>;
    },
    timers: {
      /** Keeps resending each moved shard to its new owner, because messages can be lost. */
      'hand-over'(shards, node) {
        for (const shard of Object.values(shards))
          if (shard.owner !== node.id) node.sendWhenDurable(shard.owner, { type: 'shard', shard: pack(shard) });
        node.after('10ms', 'hand-over');
      },
    },
    on: {
      get: serve,
      put: serve,
      move(shards, { key, to }, _from, node) {
        const shard = shards[key]!;
        if (shard.owner !== node.id || to === node.id) return;
        Object.assign(shard, { epoch: shard.epoch + 1, owner: to });
        node.disk.cell(key).write(shard);
      },
      shard(shards, { shard }, _from, node) {
        if (shard.epoch <= shards[shard.key]!.epoch) return;
        shards[shard.key] = shard;
        node.disk.cell(shard.key).write(shard);
      },
    },
  });
};

const balancer = program({
  start: (node: Node<Message>) => void node.after('50ms', 'move'),
  timers: {
    move(_state, node) {
      const servers = node.group('server');
      node.send(servers, { type: 'move', key: node.random.pick(['x', 'y']), to: node.random.pick(servers) });
      node.after(node.random.int(10, 100) * MILLISECOND, 'move');
    },
  },
});

const client = storeClients<Message>({
  keys: ['x', 'y'],
  request: (request, node, attempt) => [node.group('server')[attempt % 3]!, request],
  answers: { answer: (message) => message, 'not-owner': ({ id }) => ({ id, outcome: 'retry' }) },
});

export default defineScenario({
  name: 'sharding',
  duration: '5s',
  nodes: { server: [3, createServer()], balancer, client: [3, client] },
  checks: [linearizable(), progress({ within: '1s' })],
  bugs: {
    'forgets-requests': { server: createServer({ ...rules, pack: (shard) => ({ ...shard, done: {} }) }) },
    'answers-after-moving': { server: createServer({ ...rules, owns: ({ epoch }) => epoch > 0 }) },
  },
});
