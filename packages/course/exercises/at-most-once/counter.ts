/** A counter on another machine. A client asks it to add 1, again and again. */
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
      // The tests look at this record: a request begins.
      state.operation = node.history.invoke({ f: 'add one' });
      node.send(node.find('server'), { type: 'add-one', request: state.request });
      state.timer = node.after('30ms', 'noAnswer');
    },
    noAnswer(state, node) {
      // HOLE 1: there is no answer after 30 ms. Was the request lost, or the answer? What can the client do?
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
      // HOLE 2: this request may have arrived before. Add 1 only if it has not. `lastRequest` is yours to use.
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
