/** A store on two servers. The primary serves clients, the backup keeps a copy, and a monitor assigns the roles. */
import { program, type Node, type NodeId, type StoreRequest } from 'barksim';

/** The roles that the monitor has assigned. Each new view has a higher number. */
export interface View {
  number: number;
  primary: NodeId | null;
  /** Null if the primary is alone. */
  backup: NodeId | null;
}

interface Store {
  values: Record<string, string>;
  /** The id of each client's last `put`, so that a retry isn't executed twice. */
  lastPuts: Record<NodeId, number>;
}

type Answer = { type: 'answer'; id: number; result: string | null };

export type Message =
  | StoreRequest
  | Answer
  /** The monitor sends this to both servers periodically. They reply with `alive`. */
  | { type: 'view'; view: View }
  | { type: 'alive'; view: number; isReady: boolean }
  /** The primary sends the whole store to the backup, optionally with an answer to forward to a client. */
  | { type: 'copy'; view: number; store: Store; client: NodeId; answer: Answer | null };

interface State {
  view: View;
  store: Store;
  /** The last view in which this server got a copy. */
  copiedInView: number;
}

function serve({ view, store }: State, request: StoreRequest, client: NodeId, node: Node<Message>): void {
  if (view.primary !== node.id) return;
  const { type, id, key } = request;
  if (type === 'put' && id > (store.lastPuts[client] ?? 0)) {
    store.values[key] = request.value;
    store.lastPuts[client] = id;
  }
  const answer: Answer = { type: 'answer', id, result: type === 'get' ? (store.values[key] ?? null) : null };
  // HOLE 1: the client is waiting for this answer. Who should send it?
  //| node.send(client, answer);
  if (view.backup === null) node.send(client, answer);
  else node.send(view.backup, { type: 'copy', view: view.number, store, client, answer });
  // END 1
}

export const server = program({
  start: (_node: Node<Message>): State => ({
    view: { number: 0, primary: null, backup: null },
    store: { values: {}, lastPuts: {} },
    // In the first view, both stores are empty.
    copiedInView: 1,
  }),
  on: {
    get: serve,
    put: serve,
    copy(state, { view, store, client, answer }, _primary, node) {
      // HOLE 2: the sender was the primary in `view`. Is it still?
      if (view !== state.view.number) return;
      // END 2
      state.store = store;
      state.copiedInView = view;
      if (answer !== null) node.send(client, answer);
    },
    view(state, { view }, monitor, node) {
      if (view.number > state.view.number) state.view = view;
      const { number, primary, backup } = state.view;
      // A new backup needs its first copy even if there are no client requests.
      if (primary === node.id && backup !== null)
        node.send(backup, { type: 'copy', view: number, store: state.store, client: node.id, answer: null });
      // HOLE 3: if the primary fails, the monitor promotes the backup, but only if it is ready. Is it?
      //| node.send(monitor, { type: 'alive', view: number, isReady: true });
      node.send(monitor, { type: 'alive', view: number, isReady: state.copiedInView === number });
      // END 3
    },
  },
});
