import { defineScenario, linearizable, progress, storeClients, wasmNode, type StoreRequest } from 'barksim';
import { narrator } from './narrator.ts';
import { kit } from './raft-views.ts';

const RAFT_REQUESTS = ['MsgPreVote', 'MsgVote', 'MsgApp', 'MsgHeartbeat', 'MsgReadIndex'];
const messageTypes = ['get', 'put', 'answer', 'MsgProp', ...RAFT_REQUESTS.flatMap((type) => [type, `${type}Resp`])];

const serverWith = (options: object) => ({ ...wasmNode('store.wasm', { messageTypes, options }), narrator });

const client = storeClients<StoreRequest | { type: 'answer'; id: number; result?: string }>({
  request: (request, node) => [node.random.pick(node.group('n')), request],
  answers: { answer: (message) => message },
  timeout: '100ms',
});

export default defineScenario({
  name: 'etcd-raft',
  description: 'a key-value store on etcd/raft, as WebAssembly',
  settings: (random) => ({ preVote: random.chance(500_000), checkQuorum: random.chance(500_000) }),
  nodes: (options) => ({ n: [3, serverWith(options)], c: [2, client] }),
  checks: [kit, linearizable(), progress({ within: '3s' })],
  faults: { kinds: 'all', until: '3s' },
  duration: '6s',
});
