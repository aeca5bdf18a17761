/** Ten times a second, each node sends the highest id it knows to a random node. Handlers do constant work. */
import { always, defineScenario, program } from 'barksim';

const NODES = 1_000;

const gossip = program({
  start(node) {
    node.after(node.random.int(0, 100_000), 'tick');
    return { highest: node.id };
  },
  timers: {
    tick({ highest }, node) {
      node.send(node.random.pick(node.group('n')), { type: 'rumor', highest });
      node.after(100_000, 'tick');
    },
  },
  on: { rumor: (state, { highest }) => void (state.highest = Math.max(state.highest, highest)) },
});

export default defineScenario({
  name: 'gossip',
  duration: '2s',
  nodes: { n: [NODES, gossip] },
  faults: ['crash', 'partition', 'loss'],
  checks: [always('each number is an id', (_nodes, { node }) => (node?.state.highest ?? 0) < NODES)],
});
