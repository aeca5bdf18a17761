/** Two clients use the store while servers disappear, come back, and are replaced without knowing it. */
import { always, defineScenario, eventually, linearizable, MILLISECOND, program, storeClients } from 'barksim';
import type { Node, NodeId } from 'barksim';
import { server, type Message, type View } from './store.ts';

/** Chooses the primary and the backup. It considers a server dead after 100 ms of silence. */
const monitor = program({
  start(node: Node<Message>) {
    node.after(0, 'decide');
    const [primary, backup] = node.group('server') as [NodeId, NodeId];
    const view: View = { number: 1, primary, backup };
    const now = node.clock.monotonic();
    return { view, isBackupReady: false, lastHeard: { [primary]: now, [backup]: now } };
  },
  timers: {
    decide(state, node) {
      const { number, primary, backup } = state.view;
      const other = node.group('server').find((id) => id !== primary)!;
      const isAlive = (id: NodeId) => node.clock.monotonic() - state.lastHeard[id]! < 100 * MILLISECOND;
      const next = isAlive(primary!) ? [primary, isAlive(other) ? other : null] : [other, null];
      const mayChange = next[0] === primary ? next[1] !== backup : state.isBackupReady;
      if (mayChange) {
        state.view = { number: number + 1, primary: next[0]!, backup: next[1]! };
        state.isBackupReady = false;
        node.probe.note(`view ${number + 1}: primary ${next[0]}, backup ${next[1]}`);
      }
      node.send(node.group('server'), { type: 'view', view: state.view });
      node.after('20ms', 'decide');
    },
  },
  on: {
    alive(state, { view, isReady }, server, node) {
      state.lastHeard[server] = node.clock.monotonic();
      if (server === state.view.backup && view === state.view.number && isReady) state.isBackupReady = true;
    },
  },
});

/** Clients don't know which server is the primary, so they try each in turn. */
const client = storeClients<Message>({
  request: (request, node, attempt) => [node.group('server')[(node.id + attempt) % 2]!, request],
  answers: { answer: (message) => message },
  timeout: '20ms',
});

const nodes = { monitor, server: [2, server], client: [2, client] } as const;

/** Checks the requests made after 1.2 s, when the last fault ends. */
const served = eventually('clients are served when all faults are over', (_nodes, { history, view }) => {
  const late = history.operations.find(
    ({ outcome, invokedAtMicros: at }) => outcome !== 'ok' && at > 1_200 * MILLISECOND && at < 1_700 * MILLISECOND,
  );
  return late === undefined || `${view.nameOf(late.client)} got no answer to request ${late.id}`;
});

export default defineScenario({
  name: 'primary-backup',
  duration: '2s',
  nodes,
  faults: {
    orderedMessages: true,
    kinds: [
      // The backup pauses for a while, and the primary disappears before the backup can catch up.
      { kind: 'pause', nodes: ['server2'], at: 100 * MILLISECOND, until: 300 * MILLISECOND },
      { kind: 'partial-partition', pairs: [['server1', 'server2']], at: 250 * MILLISECOND, until: 500 * MILLISECOND },
      { kind: 'isolation', nodes: ['server1'], at: 400 * MILLISECOND, until: 600 * MILLISECOND },
      // The monitor cannot reach the primary, but everybody else can.
      { kind: 'partial-partition', pairs: [['monitor', 'server1']], at: 700 * MILLISECOND, until: 1_000 * MILLISECOND },
      // One server never comes back.
      { kind: 'crash', nodes: ['server1'], at: 1_100 * MILLISECOND },
    ],
  },
  checks: [served, linearizable()],
});

export const withRandomFaults = defineScenario({
  name: 'primary-backup-with-random-faults',
  duration: '2s',
  nodes,
  faults: { kinds: ['partition', 'isolation', 'pause'], orderedMessages: true },
  checks: [served, linearizable()],
});

/** Without faults, replication must not use more messages than it needs. */
export const withoutFaults = defineScenario({
  name: 'primary-backup-without-faults',
  duration: '1s',
  nodes,
  faults: { kinds: [], orderedMessages: true },
  checks: [
    always('four messages are enough for a request', ({ monitor }, { node, view, history, memory }) => {
      if (view.handledFrom < 0 || view.handledFrom === monitor.id || node === monitor) return true;
      const messages = (memory.get('messages') ?? 0) + 1;
      memory.set('messages', messages);
      // The primary also sends the backup 50 copies per second, regardless of requests.
      return messages <= 50 + 4 * history.invokedCount || `${messages} messages for ${history.invokedCount} requests`;
    }),
  ],
});
