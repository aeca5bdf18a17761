/**
 * Chain replication: writes pass through a chain of servers, and the last one answers reads (van Renesse and Schneider,
 * 2004). Clients see only what all servers have stored. This version waits for failed servers to come back.
 */
import { defineScenario, linearizable, program, progress, storeClients } from 'barksim';
import type { Node, NodeId, StoreRequest } from 'barksim';

interface Store {
  version: number;
  values: Record<string, string>;
  /** The id of each client's last `put`. */
  done: Record<NodeId, number>;
}

type Message =
  | StoreRequest
  | { type: 'forward'; store: Store; client: NodeId; id: number }
  | { type: 'answer'; id: number; result: string | null };

/** Sends the store to the next server. The last one answers the client. */
function forward(store: Store, client: NodeId, id: number, node: Node<Message>): void {
  node.disk.cell('store').write(store);
  const next = node.peers.find((peer) => peer > node.id);
  if (next === undefined) node.sendWhenDurable(client, { type: 'answer', id, result: null });
  else node.sendWhenDurable(next, { type: 'forward', store, client, id });
}

const createServer = (isNew = (id: number, lastId: number) => id > lastId) =>
  program({
    start: (node: Node<Message>): Store =>
      node.disk.cell<Store>('store').read() ?? { version: 0, values: {}, done: {} },
    on: {
      put(store, { id, key, value }, client, node) {
        if (isNew(id, store.done[client] ?? 0)) {
          store.version += 1;
          store.values[key] = value;
          store.done[client] = id;
        }
        forward(store, client, id, node);
      },
      forward(store, message, _from, node) {
        if (message.store.version > store.version) Object.assign(store, message.store);
        forward(store, message.client, message.id, node);
      },
      get(store, { id, key }, client, node) {
        node.sendWhenDurable(client, { type: 'answer', id, result: store.values[key] ?? null });
      },
    },
  });

const createClient = (readsFrom = (servers: readonly NodeId[], _node: Node) => servers.at(-1)!) =>
  storeClients<Message>({
    request(request, node) {
      const servers = node.group('server');
      return [request.type === 'get' ? readsFrom(servers, node) : servers[0]!, request];
    },
    answers: { answer: (message) => message },
  });

export default defineScenario({
  name: 'chain',
  duration: '5s',
  nodes: { server: [3, createServer()], client: [3, createClient()] },
  checks: [linearizable(), progress({ within: '1s' })],
  bugs: {
    'reads-anywhere': { client: createClient((servers, node) => node.random.pick(servers)) },
    'executes-retries': { server: createServer(() => true) },
  },
});
