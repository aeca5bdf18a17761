/** Three clients share a lock while the network loses, duplicates and delays messages. */
import { always, defineScenario, eventually, program, progress, type Node } from 'barksim';
import { client, type Message } from './lock.ts';

const register = program({
  start: (_node: Node<Message>) => ({ current: null as string | null }),
  on: {
    swap(state, { expected, value }, from, node) {
      const hasChanged = state.current === expected;
      if (hasChanged) state.current = value;
      node.send(from, { type: 'result', hasChanged, current: state.current });
    },
  },
});

export default defineScenario({
  name: 'lock',
  duration: '5s',
  nodes: { register, client: [3, client] },
  network: { duplicatePpm: 50_000, duplicateSpreadMicros: 60_000 },
  faults: ['loss', 'slow-link', 'partition'],
  checks: [
    always('one client is inside', ({ client }) => {
      const inside = client.filter(({ state }) => state.phase === 'inside');
      return inside.length <= 1 || `${inside.map(({ name }) => name).join(' and ')} hold the lock at the same time`;
    }),
    progress({ within: '1s' }),
    eventually('somebody has asked for the lock', (_nodes, { history }) => history.invokedCount > 0),
  ],
});
