/**
 * A counter server with three clients. Each seed produces a different mix of requests, crashes, pauses and lost
 * messages. To test your own protocol, replace the server.
 */
import { counterClients, defineScenario, linearizable, program } from 'barksim';
import type { CounterRequest, Node } from 'barksim';

type Message = CounterRequest | { type: 'answer'; id: number; result: number };

interface Counter {
  count: number;
  done: Record<number, number>;
}

const savedCounter = (node: Node) => node.disk.cell<Counter>('counter');

const createServer = ({ answersBeforeSaving = false } = {}) =>
  program({
    // Runs on first boot and after each crash.
    start: (node: Node<Message>): Counter => savedCounter(node).read() ?? { count: 0, done: {} },
    on: {
      add(state, { id, value }, client, node) {
        // Clients retry requests, so `done` tracks each client's latest `add` to avoid counting it twice.
        if (id > (state.done[client] ?? 0)) {
          state.count += value;
          state.done[client] = id;
          savedCounter(node).write(state);
        }
        const answer: Message = { type: 'answer', id, result: state.count };
        if (answersBeforeSaving) node.send(client, answer);
        else node.sendWhenDurable(client, answer);
      },
      read(state, { id }, client, node) {
        node.sendWhenDurable(client, { type: 'answer', id, result: state.count });
      },
    },
  });

const client = counterClients<Message>({
  request: (request, node) => [node.find('server'), request],
  answers: { answer: (message) => message },
});

export default defineScenario({
  name: 'counter',
  duration: '3s',
  nodes: { server: createServer(), client: [3, client] },
  faults: ['crash', 'pause', 'loss', 'partition'],
  checks: [linearizable()],
  // A deliberate bug. Find it with `barksim fuzz counter --bug answers-before-saving`.
  bugs: { 'answers-before-saving': { server: createServer({ answersBeforeSaving: true }) } },
});
