/** Five nodes elect a leader, while some of them crash, pause or cannot reach the others. */
import { always, defineScenario, eventually, SECOND } from 'barksim';
import { raftKit } from 'barksim/raft';
import { server } from './election.ts';

export default defineScenario({
  name: 'election',
  duration: '4s',
  nodes: { node: [5, server] },
  faults: ['crash', 'partition', 'isolation', 'pause', 'loss'],
  // Checks that a term has one leader, and that a majority has elected it.
  checks: [
    raftKit({ group: 'node', view: ({ term, role }) => ({ term, role }) }),
    eventually('there is a leader again', ({ node }) => {
      const hasLeader = node.some(
        ({ state }) => state.role === 'leader' && node.every((other) => other.state.term === state.term),
      );
      return hasLeader || 'the last fault has been over for a second, and there is no leader that all nodes follow';
    }),
  ],
});

/** Without faults, a leader must not cost more messages than needed. */
export const withoutFaults = defineScenario({
  name: 'election-without-faults',
  duration: '4s',
  nodes: { node: [5, server] },
  faults: [],
  checks: [
    always('without faults, 230 messages a second are enough', (_nodes, { node, view, memory }) => {
      if (view.handledFrom < 0 || view.handledFrom === node?.id) return undefined;
      const messages = (memory.get('messages') ?? 0) + 1;
      memory.set('messages', messages);
      return messages <= 230 * 4 || `the nodes have received ${messages} messages after ${view.nowMicros / SECOND} s`;
    }),
  ],
});
