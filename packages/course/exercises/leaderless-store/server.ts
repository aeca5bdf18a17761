/** A leaderless key-value store on three servers. See `README.md` for the protocol. */
import { program, type Node, type NodeId, type StoreRequest } from 'barksim';

/** The reply to the client request with this `id`. `result` is null for a `put`, or if the key isn't set. */
export type Answer = { type: 'answer'; id: number; result: string | null };

// HOLE 1: design the messages between servers, the state, the data on disk, the timers and the handlers.
//| type Message = StoreRequest | Answer;
//|
//| export const server = program({
//|   start: (_node: Node<Message>) => ({}),
//|   on: {
//|     get(state, request, client: NodeId, node) {},
//|     put(state, request, client: NodeId, node) {},
//|   },
//| });
/** Orders a key's values. If two writes pick the same count, the client and request id break the tie. */
type Version = [count: number, client: NodeId, id: number];

interface Copy {
  version: Version;
  value: string | null;
}

/** Every message between servers identifies the client request that it belongs to. */
type Question =
  | { type: 'query'; client: NodeId; id: number; key: string }
  | { type: 'store'; client: NodeId; id: number; key: string; copy: Copy };
type Reply = { type: 'found'; client: NodeId; id: number; copy: Copy } | { type: 'stored'; client: NodeId; id: number };
type Message = StoreRequest | Answer | Question | Reply;

/** A client request that this server is working on. */
interface Task {
  request: StoreRequest;
  round: 'query' | 'store';
  /** In round 1, the newest copy seen so far. In round 2, the copy to store. */
  copy: Copy;
  /** The servers that have replied in this round. */
  replied: NodeId[];
}

interface Saved {
  copies: Record<string, Copy>;
  /** The id of the last request that this server started for each client. */
  lastIds: Record<NodeId, number>;
}

interface State extends Saved {
  /** The requests in progress, by client. */
  tasks: Record<NodeId, Task>;
}

const NOTHING: Copy = { version: [0, 0, 0], value: null };

const diskOf = (node: Node) => node.disk.cell<Saved>('store');

function save({ copies, lastIds }: State, node: Node): void {
  diskOf(node).write({ copies, lastIds });
}

function isNewer({ version: one }: Copy, { version: other }: Copy): boolean {
  return (one[0] - other[0] || one[1] - other[1] || one[2] - other[2]) > 0;
}

function begin(state: State, request: StoreRequest, client: NodeId, node: Node<Message>): void {
  // A duplicate `put` would be given a second version and could overwrite a later value.
  if (request.id <= (state.lastIds[client] ?? 0)) return;
  state.lastIds[client] = request.id;
  save(state, node);
  state.tasks[client] = { request, round: 'query', copy: NOTHING, replied: [] };
  ask(state, client, node);
  node.after('20ms', 'askAgain', { client, id: request.id });
}

/** Sends this round's message to every server that hasn't replied yet, including this one. */
function ask(state: State, client: NodeId, node: Node<Message>): void {
  const { request, round, copy, replied } = state.tasks[client]!;
  const { id, key } = request;
  const silent = node.group('server').filter((each) => !replied.includes(each));
  if (round === 'query') node.sendWhenDurable(silent, { type: 'query', client, id, key });
  else node.send(silent, { type: 'store', client, id, key, copy });
}

/** Counts a reply and returns its task. Returns undefined for a stale or duplicate reply. */
function count(state: State, { type, client, id }: Reply, from: NodeId): Task | undefined {
  const task = state.tasks[client];
  if (task?.request.id !== id) return undefined;
  if (task.round !== (type === 'found' ? 'query' : 'store')) return undefined;
  if (task.replied.includes(from)) return undefined;
  task.replied.push(from);
  return task;
}

export const server = program<State, Message>({
  start: (node) => ({ copies: {}, lastIds: {}, tasks: {}, ...diskOf(node).read() }),
  timers: {
    askAgain(state, node, { client, id }: { client: NodeId; id: number }) {
      if (state.tasks[client]?.request.id !== id) return;
      ask(state, client, node);
      node.after('20ms', 'askAgain', { client, id });
    },
  },
  on: {
    get: begin,
    put: begin,
    query(state, { client, id, key }, from, node) {
      node.send(from, { type: 'found', client, id, copy: state.copies[key] ?? NOTHING });
    },
    found(state, reply, from, node) {
      const task = count(state, reply, from);
      if (task === undefined) return;
      if (isNewer(reply.copy, task.copy)) task.copy = reply.copy;
      if (task.replied.length < node.majority) return;
      const { client, id } = reply;
      const { request, copy } = task;
      if (request.type === 'put') task.copy = { version: [copy.version[0] + 1, client, id], value: request.value };
      // A `get` writes its value back, because the next `get` could miss a value that only one server has.
      Object.assign(task, { round: 'store', replied: [] });
      ask(state, client, node);
    },
    store(state, { client, id, key, copy }, from, node) {
      const isNew = isNewer(copy, state.copies[key] ?? NOTHING);
      if (isNew) {
        state.copies[key] = copy;
        save(state, node);
      }
      node.sendWhenDurable(from, { type: 'stored', client, id });
    },
    stored(state, reply, from, node) {
      const task = count(state, reply, from);
      if (task === undefined || task.replied.length < node.majority) return;
      const { client, id } = reply;
      delete state.tasks[client];
      node.send(client, { type: 'answer', id, result: task.request.type === 'get' ? task.copy.value : null });
    },
  },
});
// END 1
