/** DynamoDB, 2015. The bug is that storage servers retry immediately instead of backing off. */
import { defineScenario, eventually, group, program, SECOND, type Node } from '@barksim/authoring';
import { oneWorker } from './workers.ts';

type Message = { type: 'ask' | 'assignment'; askedAt: number };

const metadata = program({
  start: (_node: Node<Message>) => ({ count: 0 }),
  on: {
    ask(state, { askedAt }, from, node) {
      const age = Math.floor((node.clock.wall() - askedAt) / SECOND);
      if ((state.count += 1) % 400 === 0) node.probe.note(() => `replies to a request that is ${age} s old`);
      node.send(from, { type: 'assignment', askedAt });
    },
  },
});

const storage = (backsOff: boolean) =>
  program({
    start(node: Node<Message>) {
      node.after(node.random.int(0, 10 * SECOND), 'ask');
      return { askedAt: 0, failures: 0, hasReply: false };
    },
    timers: {
      ask(state, node) {
        Object.assign(state, { askedAt: node.clock.wall(), hasReply: false });
        node.send(node.find('metadata1'), { type: 'ask', askedAt: state.askedAt });
        node.after('1s', 'deadline');
      },
      deadline(state, node) {
        state.failures = state.hasReply ? 0 : state.failures + 1;
        if (state.failures === 1 && node.id <= 2) node.probe.note(() => 'gets no reply within 1 s and stops serving');
        const longest = backsOff ? (1 << Math.min(state.failures, 4)) * SECOND : 0;
        node.after(state.hasReply ? '9s' : node.random.int(0, longest), 'ask');
      },
    },
    on: { assignment: (state, { askedAt }) => void (state.hasReply ||= askedAt === state.askedAt) },
  });

export const dynamodb2015 = defineScenario({
  name: 'incident/dynamodb-2015',
  description: 'DynamoDB, 2015: a brief network outage sets off an endless retry storm',
  // 25 replies per second is enough if 40 servers each send a request every 10 seconds, but not every second.
  nodes: { metadata: group(metadata, { count: 1, capacity: oneWorker(40) }), storage: [40, storage(true)] },
  faults: [{ kind: 'isolation', nodes: ['metadata1'], hold: true, at: 10 * SECOND, until: 22 * SECOND }],
  duration: '85s',
  checks: [
    eventually({ name: 'all servers serve again', expected: 'all servers recover' }, ({ storage }) => {
      const stopped = storage.filter(({ state }) => state.failures > 0).length;
      return stopped === 0 || `${stopped} of 40 servers are still not serving a minute after the network recovered`;
    }),
  ],
  bugs: { 'asks-again-at-once': { storage: storage(false) } },
});
