/** A counter on a remote server, and a client that keeps incrementing it. */
import { program, type Node, type NodeId } from 'barksim';

export type Message = { type: 'add-one' | 'done'; request: number };

export const client = program({
  start(node: Node<Message>) {
    node.after('10ms', 'next');
    return { request: 0, isWaiting: false, timer: 0, operation: 0 };
  },
  timers: {
    next(state, node) {
      state.request += 1;
      state.isWaiting = true;
      // Record the start of the request, so that the tests can see it.
      state.operation = node.history.invoke({ f: 'add one' });
      node.send(node.find('server'), { type: 'add-one', request: state.request });
      state.timer = node.after('30ms', 'noAnswer');
    },
    noAnswer(state, node) {
      // HOLE 1: no reply after 30 ms, so either the request or the reply was lost. What can the client do?
      node.send(node.find('server'), { type: 'add-one', request: state.request });
      state.timer = node.after('30ms', 'noAnswer');
      // END 1
    },
  },
  on: {
    done(state, { request }, _server, node) {
      if (!state.isWaiting || request !== state.request) return;
      state.isWaiting = false;
      node.history.ok(state.operation, null);
      node.cancelTimer(state.timer);
      node.after('10ms', 'next');
    },
  },
});

export const server = program({
  start(_node: Node<Message>) {
    const lastRequest: Record<NodeId, number> = {};
    return { counter: 0, lastRequest };
  },
  on: {
    'add-one'(state, { request }, from, node) {
      // HOLE 2: this request may be a duplicate. Add 1 only if it is new. You can use `lastRequest`.
      //| state.counter += 1;
      if (request > (state.lastRequest[from] ?? 0)) {
        state.counter += 1;
        state.lastRequest[from] = request;
      }
      // END 2
      node.send(from, { type: 'done', request });
    },
  },
});
