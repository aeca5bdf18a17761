/** Five nodes elect a leader, while some of them crash, pause or cannot reach the others. Some messages come twice. */
import { always, defineScenario, eventually, SECOND, type Fault } from 'barksim';
import { raftKit } from 'barksim/raft';
import { server, type Message } from './election.ts';

/** In the first second, many messages are late enough to arrive in another term. */
const lateMessages: Fault = { kind: 'reorder', ppm: 300_000, windowMicros: 400_000, at: 0, until: SECOND };

export default defineScenario({
  name: 'election',
  duration: '4s',
  nodes: { node: [5, server] },
  network: { duplicatePpm: 50_000, duplicateSpreadMicros: 200_000 },
  faults: ['crash', 'partition', 'isolation', 'pause', 'loss', lateMessages],
  // Checks that a term has one leader, and that a majority has elected it.
  checks: [
    raftKit({ group: 'node', view: ({ term, role }) => ({ term, role }) }),
    always('nobody votes in a term that it has left', (_nodes, { node, view, memory }) => {
      if (view.handledFrom < 0) return true;
      const { type, term } = view.handled as Message;
      if (type === 'heartbeat') return true;
      const [from, to] = [view.nameOf(view.handledFrom), node!.name];
      if (type === 'voteForMe') {
        if (node!.state.term <= term) memory.set(`${to} may vote for ${from} in ${term}`, true);
        return true;
      }
      const mayVote = memory.has(`${from} may vote for ${to} in ${term}`);
      return mayVote || `${from} has voted for ${to} in term ${term}, although it was in a later term`;
    }),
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
      if (view.handledFrom < 0 || view.handledFrom === node?.id) return true;
      const messages = (memory.get('messages') ?? 0) + 1;
      memory.set('messages', messages);
      return messages <= 230 * 4 || `the nodes have received ${messages} messages after ${view.nowMicros / SECOND} s`;
    }),
  ],
});
