/** etcd 3.5, 2022. The bug is that a replica saves its applied index and its data in two separate writes. */
import { always, defineScenario, program, SECOND, type Node } from '@barksim/authoring';

interface Applied {
  index: number;
  entries: number[];
}

const saved = (node: Node) => node.disk.cell<Applied>('applied');

const replica = (savesTogether: boolean) =>
  program({
    start(node: Node<never>): Applied {
      node.after('1s', 'apply');
      const state = saved(node).read() ?? { index: 0, entries: [] };
      node.probe.note(() => `starts and reads "done up to entry ${state.index}"`);
      return state;
    },
    timers: {
      apply(state, node) {
        state.index += 1;
        node.after('5ms', 'commit');
        if (savesTogether) return;
        node.probe.note(() => `saves "done up to entry ${state.index}"`);
        saved(node).write(state);
      },
      commit(state, node) {
        state.entries.push(state.index);
        node.probe.note(() => `saves the data for entry ${state.index}`);
        saved(node).write(state);
        node.after('995ms', 'apply');
      },
    },
  });

export const etcd2022 = defineScenario({
  name: 'incident/etcd-2022',
  description: 'etcd 3.5, 2022: a crash makes one replica silently skip an entry',
  nodes: { replica: replica(true) },
  faults: [{ kind: 'kill', nodes: ['replica'], at: 2 * SECOND + 2_000, until: 3 * SECOND }],
  duration: '6s',
  checks: [
    always(
      'a replica applies each entry',
      ({ replica: { state } }) =>
        state.entries.every((entry, at) => entry === at + 1) ||
        `the replica has entries ${state.entries.join(' and ')}`,
    ),
  ],
  bugs: { 'saves-index-first': { replica: replica(false) } },
});
