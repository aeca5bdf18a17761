/** A file system client that reads files and appends lines to them. */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';
import type { Message } from './barkfs.ts';

interface Attempt {
  to: readonly NodeId[];
  request: Message;
  attempt: number;
}

interface State {
  /** The id of the current request. Replies with any other id are stale. */
  id: number;
  operation: number;
  file: string;
  /** The line to add, or null to read the file. */
  line: string | null;
  /** The version that this client may write, and the servers that have already stored it. */
  leased: number;
  stored: NodeId[];
}

/** Sends a request, trying up to five times if there is no reply. */
function ask(state: State, node: Node<Message>, to: readonly NodeId[], request: Message): void {
  state.id = request.id;
  node.after(0, 'send', { to, request, attempt: 1 } satisfies Attempt);
}

function open(state: State, node: Node<Message>): void {
  const { id, file, line } = state;
  ask(state, node, node.group('master'), { type: 'open', id: id + 1, file, isWriter: line !== null });
}

/** Appends the line after a delay. One write in ten is slow. */
function write(state: State, node: Node<Message>, text: string): void {
  state.id += 1;
  const millis = node.random.chance(100_000) ? 100 : 1;
  node.after(millis * MILLISECOND, 'store', `${text}${state.line}\n`);
}

function end(state: State, node: Node<Message>): void {
  state.id += 1;
  node.after(node.random.int(1, 30) * MILLISECOND, 'begin');
}

/** Starts the operation over, unless the line may already have been committed. */
function giveUp(state: State, node: Node<Message>, { type }: Message): void {
  if (type !== 'commit') return open(state, node);
  node.history.unknown(state.operation, 'no answer');
  end(state, node);
}

export const client = program({
  start(node: Node<Message>): State {
    node.after(node.random.int(1, 30) * MILLISECOND, 'begin');
    return {
      id: node.clock.monotonic(),
      operation: 0,
      file: '',
      line: null,
      leased: 0,
      stored: [],
    };
  },
  timers: {
    begin(state, node) {
      const file = node.random.pick(['cats', 'dogs']);
      const line = node.random.chance(500_000) ? `${node.name}-${state.id}` : null;
      Object.assign(state, { file, line });
      state.operation = node.history.invoke(
        line === null ? { f: 'read', key: file } : { f: 'add', key: file, value: line },
      );
      open(state, node);
    },
    store(state, node, text: string) {
      const { id, file, leased: version } = state;
      state.stored = [];
      ask(state, node, node.group('server'), { type: 'store', id: id + 1, file, version, text });
    },
    send(state, node, { to, request, attempt }: Attempt) {
      if (request.id !== state.id) return;
      if (attempt > 5) return giveUp(state, node, request);
      node.send(to, request);
      node.after('10ms', 'send', { to, request, attempt: attempt + 1 });
    },
  },
  on: {
    opened(state, { id, version, servers, leased }, _master, node) {
      if (id !== state.id) return;
      state.leased = leased;
      if (version > 0) ask(state, node, servers, { type: 'read', id: id + 1, file: state.file, version });
      else if (state.line !== null) write(state, node, '');
      else {
        node.history.ok(state.operation, []);
        end(state, node);
      }
    },
    text(state, { id, text }, _server, node) {
      if (id !== state.id) return;
      if (state.line !== null) return write(state, node, text);
      node.history.ok(state.operation, text.trim().split('\n'));
      end(state, node);
    },
    stored(state, { id }, server, node) {
      if (id !== state.id || state.stored.includes(server)) return;
      state.stored.push(server);
      const { file, leased: version, stored: servers } = state;
      if (servers.length === 2)
        ask(state, node, node.group('master'), { type: 'commit', id: id + 1, file, version, servers });
    },
    committed(state, { id, isDone }, _master, node) {
      if (id !== state.id) return;
      if (isDone) node.history.ok(state.operation, null);
      else node.history.unknown(state.operation, 'another client has the lease');
      end(state, node);
    },
  },
});
