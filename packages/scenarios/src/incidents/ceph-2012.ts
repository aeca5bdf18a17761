/** Ceph monitors, 2012. The bug is that leases use an absolute expiry time instead of a duration. */
import { always, defineScenario, program, SECOND, type Node, type NodeId } from '@barksim/authoring';

const LEASE_MICROS = 2 * SECOND;

type Message = { type: 'ask' } | { type: 'lease'; startsAt: number; endsAt: number };

const monitor = program({
  start: (_node: Node<Message>) => ({ holder: null as NodeId | null, freeAt: 0 }),
  on: {
    ask(state, _message, from, node) {
      const now = node.clock.wall();
      if (now < state.freeAt && state.holder !== from) return;
      if ((state.holder ?? from) !== from) node.probe.note(() => 'grants a new lease because the old one expired');
      Object.assign(state, { holder: from, freeAt: now + LEASE_MICROS + SECOND / 10 });
      node.send(from, { type: 'lease', startsAt: now, endsAt: now + LEASE_MICROS });
    },
  },
});

const worker = (usesDuration: boolean) =>
  program({
    start(node: Node<Message>) {
      node.after(node.name === 'worker1' ? '50ms' : '100ms', 'ask');
      return { askedAt: 0, endsAt: 0, isHolder: false };
    },
    timers: {
      ask(state, node) {
        const now = usesDuration ? node.clock.monotonic() : node.clock.wall();
        state.isHolder &&= now < state.endsAt;
        state.askedAt = node.clock.monotonic();
        node.send(node.find('monitor'), { type: 'ask' });
        node.after('100ms', 'ask');
      },
    },
    on: {
      lease(state, { startsAt, endsAt }, _from, node) {
        const seconds = Math.round((endsAt - node.clock.wall()) / SECOND);
        if (!state.isHolder) node.probe.note(() => `gets a 2 s lease, which by its own clock expires in ${seconds} s`);
        state.endsAt = usesDuration ? state.askedAt + endsAt - startsAt : endsAt;
        state.isHolder = true;
      },
    },
  });

export const ceph2012 = defineScenario({
  name: 'incident/ceph-2012',
  description: 'Ceph, 2012: a lease has an absolute expiry time, but the clocks are seconds apart',
  nodes: { monitor, worker: [2, worker(true)] },
  faults: [
    { kind: 'clock-step', nodes: ['worker1'], stepMicros: -3 * SECOND, at: 0 },
    { kind: 'isolation', nodes: ['worker1'], at: 2 * SECOND, until: 6 * SECOND },
  ],
  checks: [
    always(
      'one worker holds the lease',
      ({ worker }) => worker.some(({ state }) => !state.isHolder) || 'both workers hold it',
    ),
  ],
  bugs: { 'sends-an-instant': { worker: worker(false) } },
});
