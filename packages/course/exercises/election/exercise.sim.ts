/** Five nodes elect a leader while some of them crash, pause or are cut off. Some messages arrive twice. */
import { always, defineScenario, eventually, SECOND, type Fault } from 'barksim';
import { raftKit } from 'barksim/raft';
import { server, type Message } from './election.ts';

/** During the first second, many messages are delayed long enough to arrive in a later term. */
const lateMessages: Fault = { kind: 'reorder', ppm: 300_000, windowMicros: 400_000, at: 0, until: SECOND };

export default defineScenario({
  name: 'election',
  duration: '4s',
  nodes: { node: [5, server] },
  network: { duplicatePpm: 50_000, duplicateSpreadMicros: 200_000 },
  faults: ['crash', 'partition', 'isolation', 'pause', 'loss', lateMessages],
  checks: [
    // Checks that each term has at most one leader, elected by a majority.
    raftKit({ group: 'node', view: ({ term, role }) => ({ term, role }) }),
    always('nobody votes in a term that it has left', (_nodes, { node, view, memory }) => {
      if (view.handledFrom < 0) return true;
      const { type, term } = view.handled as Message;
      if (type === 'heartbeat') return true;
      const from = view.nameOf(view.handledFrom);
      const to = node!.name;
      if (type === 'voteForMe') {
        if (node!.state.term <= term) memory.set(`${to} may vote for ${from} in ${term}`, true);
        return true;
      }
      const mayVote = memory.has(`${from} may vote for ${to} in ${term}`);
      return mayVote || `${from} voted for ${to} in term ${term}, although it was already in a later term`;
    }),
    eventually('there is a leader again', ({ node }) => {
      const hasLeader = node.some(
        ({ state }) => state.role === 'leader' && node.every((other) => other.state.term === state.term),
      );
      return hasLeader || 'a second after the last fault, there is still no leader that all nodes follow';
    }),
  ],
});

/** Without faults, the cluster must not send more messages than it needs. */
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
      return messages <= 230 * 4 || `the nodes received ${messages} messages in ${view.nowMicros / SECOND} s`;
    }),
  ],
});
