/**
 * A register replicated across three sites. Before answering, a site waits for `quorum` copies, including its own.
 * With a majority quorum, the register is linearizable (Attiya, Bar-Noy and Dolev, 1995).
 */
import { program, storeClients, type Node, type NodeId, type Program, type StoreRequest } from '@barksim/authoring';

interface Copy {
  readonly version: number;
  readonly writer: NodeId;
  readonly value: string | null;
}

type Message =
  | StoreRequest
  | { readonly type: 'answer'; readonly id: number; readonly result: string | null }
  | { readonly type: 'read'; readonly task: number }
  | { readonly type: 'copy' | 'write'; readonly task: number; readonly copy: Copy }
  | { readonly type: 'written'; readonly task: number };

/** A request in progress. It reads from a quorum, then writes back the newest value (get) or a new one (put). */
interface Task {
  readonly client: NodeId;
  readonly request: StoreRequest;
  phase: 'read' | 'write';
  count: number;
}

interface Site {
  copy: Copy;
  readonly tasks: Map<number, Task>;
  lastTask: number;
}

export function createSite(quorum: number): Program<Site, Message> {
  function keep(state: Site, copy: Copy): void {
    const { version, writer } = state.copy;
    if (copy.version > version || (copy.version === version && copy.writer > writer)) state.copy = copy;
  }

  function begin(state: Site, request: StoreRequest, client: NodeId, node: Node<Message>): void {
    state.lastTask += 1;
    state.tasks.set(state.lastTask, { client, request, phase: 'read', count: 0 });
    node.sendToPeers({ type: 'read', task: state.lastTask });
    proceed(state, state.lastTask, 'read', node);
  }

  function proceed(state: Site, id: number, phase: Task['phase'], node: Node<Message>): void {
    const task = state.tasks.get(id);
    if (task?.phase !== phase) return;
    task.count += 1;
    if (task.count < quorum) return;
    const { request, client } = task;
    if (phase === 'read') {
      if (request.type === 'put')
        state.copy = { version: state.copy.version + 1, writer: node.id, value: request.value };
      task.phase = 'write';
      task.count = 0;
      node.sendToPeers({ type: 'write', task: id, copy: state.copy });
      proceed(state, id, 'write', node);
    } else {
      state.tasks.delete(id);
      node.send(client, { type: 'answer', id: request.id, result: request.type === 'get' ? state.copy.value : null });
    }
  }

  return program({
    start(node: Node<Message>): Site {
      node.after('100ms', 'exchange');
      return { copy: { version: 0, writer: 0, value: null }, tasks: new Map(), lastTask: 0 };
    },
    timers: {
      exchange(state, node) {
        node.sendToPeers({ type: 'write', task: 0, copy: state.copy });
        node.after('100ms', 'exchange');
      },
    },
    on: {
      get: begin,
      put: begin,
      read: (state, { task }, from, node) => node.send(from, { type: 'copy', task, copy: state.copy }),
      copy(state, { task, copy }, _from, node) {
        keep(state, copy);
        proceed(state, task, 'read', node);
      },
      write(state, { task, copy }, from, node) {
        keep(state, copy);
        node.send(from, { type: 'written', task });
      },
      written: (state, { task }, _from, node) => proceed(state, task, 'write', node),
    },
  });
}

/** Creates a client that uses its local site or, if it is roaming, a random site for each request. */
export function createClient(isRoaming: boolean): ReturnType<typeof storeClients<Message>> {
  return storeClients<Message>({
    keys: ['x'],
    timeout: '200ms',
    attempts: 1,
    request(request, node) {
      const sites = node.group('site');
      return [isRoaming ? node.random.pick(sites) : sites[node.group('client').indexOf(node.id)]!, request];
    },
    answers: { answer: (message) => message },
  });
}
