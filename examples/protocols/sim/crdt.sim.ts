/**
 * A conflict-free counter and set. Replicas accept updates immediately, even during a partition, and converge once
 * they have exchanged state (Shapiro et al., "Conflict-free Replicated Data Types", 2011).
 */
import { always, defineScenario, eventually, MILLISECOND, program, type Node, type NodeId } from 'barksim';

const UPDATES = 10;

interface Replica {
  updates: number;
  /** The number of updates by each replica. The counter is their sum. */
  counts: Record<NodeId, number>;
  /** Each addition to the set has its own tag. */
  added: Record<string, string>;
  /** Removed tags. A removal only affects the additions that the replica had seen. */
  removed: Record<string, true>;
  justAdded: string | null;
}
type Message = { type: 'state'; replica: Replica };

const rules = {
  /** Merging must be idempotent, because replicas exchange the same state many times. */
  mergeCounts: (mine: number, theirs: number) => Math.max(mine, theirs),
  tagOf: (_element: string, update: string) => update,
};

const elements = ({ added, removed }: Replica) =>
  Object.keys(added).flatMap((tag) => (tag in removed ? [] : added[tag]!));
const sum = (counts: number[]) => counts.reduce((total, count) => total + count, 0);

const createReplica = ({ mergeCounts, tagOf } = rules) =>
  program({
    start(node: Node<Message>): Replica {
      node.after(node.random.int(1, 50) * MILLISECOND, 'update');
      node.after('20ms', 'exchange');
      return (
        node.disk.cell<Replica>('replica').read() ?? { updates: 0, counts: {}, added: {}, removed: {}, justAdded: null }
      );
    },
    timers: {
      update(state, node) {
        if (state.updates === UPDATES) return;
        state.updates += 1;
        state.counts[node.id] = (state.counts[node.id] ?? 0) + 1;
        const element = node.random.pick(['apple', 'pear']);
        state.justAdded = elements(state).includes(element) ? null : element;
        if (state.justAdded === null) {
          for (const tag in state.added) if (state.added[tag] === element) state.removed[tag] = true;
        } else {
          state.added[tagOf(element, `${node.name}-${state.updates}`)] = element;
        }
        node.disk.cell('replica').write(state);
        node.after(node.random.int(1, 50) * MILLISECOND, 'update');
      },
      exchange(state, node) {
        node.sendWhenDurable(node.random.pick(node.peers), { type: 'state', replica: state });
        node.after('20ms', 'exchange');
      },
    },
    on: {
      state(state, { replica }, _from, node) {
        for (const id of Object.keys(replica.counts).map(Number))
          state.counts[id] = mergeCounts(state.counts[id] ?? 0, replica.counts[id]!);
        state.justAdded = null;
        Object.assign(state.added, replica.added);
        Object.assign(state.removed, replica.removed);
        node.disk.cell('replica').write(state);
      },
    },
  });

export default defineScenario({
  name: 'crdt',
  duration: '2s',
  nodes: { replica: [3, createReplica()] },
  checks: [
    always('no update is counted twice', ({ replica }) => {
      const updates = sum(replica.map(({ state }) => state.updates));
      const wrong = replica.find(({ state }) => sum(Object.values(state.counts)) > updates);
      return wrong === undefined || `${wrong.name} counted more than the ${updates} updates that were made`;
    }),
    always('an added element is in the set', ({ replica }) => {
      const wrong = replica.find(({ state }) => state.justAdded !== null && !elements(state).includes(state.justAdded));
      return wrong === undefined || `${wrong.name} just added ${wrong.state.justAdded}, but it is not in the set`;
    }),
    eventually(
      'all updates are counted',
      ({ replica }) =>
        replica.every(({ state }) => sum(Object.values(state.counts)) >= UPDATES * replica.length) || 'one is missing',
    ),
    eventually('all replicas have the same set', ({ replica }) => {
      const sets = replica.map(({ state }) => elements(state).toSorted().join(' '));
      return new Set(sets).size <= 1 || `the sets are: ${sets.join('; ')}`;
    }),
  ],
  bugs: {
    'adds-counts': { replica: createReplica({ ...rules, mergeCounts: (mine, theirs) => mine + theirs }) },
    'tags-by-name': { replica: createReplica({ ...rules, tagOf: (element) => element }) },
  },
});
