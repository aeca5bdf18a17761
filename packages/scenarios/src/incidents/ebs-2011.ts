/** Amazon EBS, 2011. The bug is that storage nodes don't back off when they can't find free space. */
import { always, defineScenario, group, program, SECOND, type Node } from '@barksim/authoring';
import { oneWorker } from './workers.ts';

type Message = { type: 'ping' | 'find-space' | 'space' } | { type: 'create'; askedAt: number };

const control = program({
  start: (_node: Node<Message>) => ({ free: 1, waitedMillis: 0 }),
  on: {
    'find-space'(state, _message, from, node) {
      if (state.free === 0) return;
      state.free -= 1;
      node.probe.note(() => 'allocates the last of the free space');
      node.send(from, { type: 'space' });
    },
    create(state, { askedAt }, _from, node) {
      state.waitedMillis = Math.floor((node.clock.wall() - askedAt) / 1_000);
      node.probe.note(() => `serves a customer after ${state.waitedMillis} ms`);
    },
  },
});

const storage = (backoff: number) =>
  program({
    start: (node: Node<Message>) => ({ missed: 0, isMirrored: true, timer: node.after('500ms', 'ping') }),
    timers: {
      ping(state, node) {
        node.sendToPeers({ type: 'ping' });
        node.after('500ms', 'ping');
        if ((state.missed += 1) !== 3) return;
        node.probe.note(() => 'loses its mirror and keeps requesting space for a new one');
        Object.assign(state, { isMirrored: false, timer: node.after(0, 'ask', SECOND / 10) });
      },
      ask({ isMirrored }, node, delayMicros) {
        node.send(node.find('control1'), { type: 'find-space' });
        if (!isMirrored) node.after(delayMicros, 'ask', delayMicros * backoff);
      },
    },
    on: { ping: (state) => void (state.missed = 0), space: (state) => void (state.isMirrored = true) },
  });

const customer = program({
  start: (node: Node<Message>) => ({ timers: [1, 4, 7, 10].map((second) => node.after(second * SECOND, 'create')) }),
  timers: {
    create: (_state, node) => node.send(node.find('control1'), { type: 'create', askedAt: node.clock.wall() }),
  },
});

export const ebs2011 = defineScenario({
  name: 'incident/ebs-2011',
  description: 'Amazon EBS, 2011: storage nodes searching for space crowd out customer requests',
  nodes: { customer, control: group(control, { count: 1, capacity: oneWorker(100) }), storage: [3, storage(2)] },
  faults: [
    { kind: 'partition', groups: [['storage1'], ['storage2'], ['storage3']], at: 2 * SECOND, until: 4 * SECOND },
  ],
  duration: '20s',
  checks: [
    always(
      'customers are served',
      ({ control }) => control[0]!.state.waitedMillis <= 6_000 || 'a customer waited over 6 s',
    ),
  ],
  bugs: { 'never-waits': { storage: storage(1) } },
});
