/**
 * Primary and backup: a store on two servers that survives losing one. A monitor picks the primary, and only promotes
 * a backup that is up to date. Replies go through the backup, which stops a replaced primary from answering clients.
 */
import { defineScenario, linearizable, MILLISECOND, program, progress, storeClients } from 'barksim';
import type { Node, NodeId, StoreRequest } from 'barksim';

type View = { type: 'view'; number: number; primary: NodeId; backup: NodeId | null };
type Answer = { type: 'answer'; id: number; result: string | null };
type Store = { values: Record<string, string>; lastPuts: Record<NodeId, number> };
type Copy = { type: 'copy'; view: number; store: Store; client: NodeId; answer: Answer | null };
type Message = StoreRequest | View | Answer | Copy | { type: 'alive'; readyFor: number };

const monitor = program({
  start(node: Node<Message>) {
    node.after('100ms', 'check');
    const first: View = { type: 'view', number: 1, primary: node.find('server1'), backup: null };
    const heard: Record<NodeId, number> = {};
    return { view: node.disk.cell<View>('view').read() ?? first, isReady: false, heard };
  },
  timers: {
    check(state, node) {
      const { number, primary, backup } = state.view;
      const isAlive = (id: NodeId) => node.clock.monotonic() - (state.heard[id] ?? 0) < 200 * MILLISECOND;
      const other = node.group('server').find((id) => id !== primary)!;
      const next = isAlive(primary) ? ([primary, isAlive(other) ? other : null] as const) : ([other, null] as const);
      const shouldChange = next[0] === primary ? next[1] !== backup : state.isReady;
      if (shouldChange) {
        state.view = { type: 'view', number: number + 1, primary: next[0], backup: next[1] };
        state.isReady = false;
        node.disk.cell('view').write(state.view);
      }
      node.sendWhenDurable(node.group('server'), state.view);
      node.after('20ms', 'check');
    },
  },
  on: {
    alive(state, { readyFor }, from, node) {
      state.heard[from] = node.clock.monotonic();
      if (from === state.view.backup && readyFor === state.view.number) state.isReady = true;
    },
  },
});

const createServer = (isCurrent = (view: number, mine?: number) => view === mine) => {
  type State = { view: View | null; readyFor: number; store: Store };
  function serve({ view, store }: State, request: StoreRequest, client: NodeId, node: Node<Message>): void {
    if (view?.primary !== node.id) return;
    const { id, key } = request;
    if (request.type === 'put' && id > (store.lastPuts[client] ?? 0)) {
      store.values[key] = request.value;
      store.lastPuts[client] = id;
      node.disk.cell('store').write(store);
    }
    const answer: Answer = { type: 'answer', id, result: request.type === 'get' ? (store.values[key] ?? null) : null };
    if (view.backup === null) node.sendWhenDurable(client, answer);
    else node.sendWhenDurable(view.backup, { type: 'copy', view: view.number, store, client, answer });
  }
  return program({
    start(node: Node<Message>): State {
      node.after(0, 'report');
      return { view: null, readyFor: 0, store: node.disk.cell<Store>('store').read() ?? { values: {}, lastPuts: {} } };
    },
    timers: {
      report({ view, readyFor, store }, node) {
        if (view?.primary === node.id && view.backup !== null)
          node.sendWhenDurable(view.backup, { type: 'copy', view: view.number, store, client: node.id, answer: null });
        // A backup is ready only once its copy is on disk.
        node.sendWhenDurable(node.find('monitor'), { type: 'alive', readyFor });
        node.after('20ms', 'report');
      },
    },
    on: {
      get: serve,
      put: serve,
      view(state, view) {
        if (view.number > (state.view?.number ?? 0)) state.view = view;
      },
      copy(state, { view, store, client, answer }, _from, node) {
        if (!isCurrent(view, state.view?.number)) return;
        Object.assign(state, { store, readyFor: view });
        node.disk.cell('store').write(store);
        if (answer !== null) node.sendWhenDurable(client, answer);
      },
    },
  });
};

const client = storeClients<Message>({
  request: (request, node, attempt) => [node.group('server')[attempt % 2]!, request],
  answers: { answer: (message) => message },
});

export default defineScenario({
  name: 'primary-backup',
  duration: '5s',
  nodes: { monitor, server: [2, createServer()], client: [3, client] },
  faults: { orderedMessages: true },
  checks: [linearizable(), progress({ within: '1s' })],
  bugs: { 'obeys-old-primary': { server: createServer(() => true) } },
});
