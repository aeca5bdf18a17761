/** Consul, 2014. The bug is that the leader trusts its lease and serves reads without checking with a majority. */
import { always, defineScenario, program, SECOND, type Node } from '@barksim/authoring';

type Message = { type: 'read' | 'value' | 'renew' | 'lease'; at: number };

const leader = (trustsLease: boolean) =>
  program({
    start: (_node: Node<Message>) => ({ leaseEnd: 0 }),
    on: {
      read({ leaseEnd }, _message, from, node) {
        const at = node.clock.monotonic();
        node.send(node.find('majority'), { type: 'renew', at });
        if (!trustsLease || at >= leaseEnd) return;
        node.probe.note(() => `returns x = 1, believing its lease has ${Math.round((leaseEnd - at) / 1_000)} ms left`);
        node.send(from, { type: 'value', at });
      },
      lease(state, { at }, _from, node) {
        if (!trustsLease || at >= state.leaseEnd) node.send(node.find('client'), { type: 'value', at });
        state.leaseEnd = at + SECOND;
      },
    },
  });

const majority = program({
  start: (node: Node<Message>) => ({ changedAt: Number.MAX_SAFE_INTEGER, timer: node.after('1s', 'elect') }),
  on: {
    renew(state, { at }, from, node) {
      node.cancelTimer(state.timer);
      state.timer = node.after('1s', 'elect');
      if (node.clock.wall() < state.changedAt) node.send(from, { type: 'lease', at });
    },
  },
  timers: {
    elect(state, node) {
      state.changedAt = Math.min(state.changedAt, node.clock.wall());
      node.probe.note(() => 'sees the lease expire and elects a new leader, which sets x = 2');
    },
  },
});

const client = program({
  start: (node: Node<Message>) => ({ readAt: 0, timers: [1, 2, 3, 4].map((n) => node.after(n * 600_000, 'read')) }),
  timers: { read: (_state, node) => node.send(node.find('leader'), { type: 'read', at: 0 }) },
  on: { value: (state, _message, _from, node) => void (state.readAt = node.clock.wall()) },
});

export const consul2014 = defineScenario({
  name: 'incident/consul-2014',
  description: 'Consul, 2014: a leader with a slow clock serves reads after its lease expires',
  nodes: { client, leader: leader(false), majority },
  faults: [
    { kind: 'clock-drift', nodes: ['leader'], driftPpm: -250_000, at: 0 },
    { kind: 'partition', groups: [['leader'], ['majority']], at: 1.5 * SECOND },
  ],
  checks: [
    always(
      'reads are not stale',
      ({ client, majority }) => client.state.readAt <= majority.state.changedAt || 'the client read x = 1',
    ),
  ],
  bugs: { 'reads-from-memory': { leader: leader(true) } },
});
