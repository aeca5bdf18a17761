/** etcd issue 20418, 2025. The bug is that a follower reuses the request id when it retries a read. */
import { always, defineScenario, program, SECOND, type Node } from '@barksim/authoring';

type Message = { type: 'read' | 'check' | 'yes'; id: string } | { type: 'elected' };

/** The leader needs one follower for a majority. That follower's "yes" confirms a read and all reads before it. */
const leader = program({
  start: (_node: Node<Message>) => ({ isLeader: true, queue: [] as string[], served: [] as string[] }),
  on: {
    read({ queue, served }, { id }, _from, node) {
      queue.push(id);
      node.probe.note(() => `queues ${served.includes(id) ? 'the retry of' : 'read'} ${id} and asks "am I leader?"`);
      node.send([node.find('near'), node.find('far')], { type: 'check', id });
    },
    yes({ isLeader, queue, served }, { id }, from, node) {
      const reads = isLeader ? queue.splice(0, queue.indexOf(id) + 1) : [];
      node.probe.note(() => `gets ${from === node.find('far') ? 'the old' : 'a'} yes and serves ${reads.join(', ')}`);
      served.push(...reads);
    },
    elected: (state) => void (state.isLeader = false),
  },
});

const follower = (script: Readonly<Record<number, string>>) =>
  program({
    start(node: Node<Message>) {
      for (const [millis, id] of Object.entries(script)) node.after(1_000 * +millis, id === 'lead' ? id : 'read', id);
      return { follows: true };
    },
    timers: {
      read: (_state, node, id) => node.send(node.find('leader'), { type: 'read', id }),
      lead(_state, node) {
        node.probe.note(() => 'becomes the new leader and sets x = 2');
        node.send([node.id, node.find('far'), node.find('leader')], { type: 'elected' });
      },
    },
    on: {
      check({ follows }, { id }, from, node) {
        if (!follows) return;
        node.probe.note(() => `replies "yes, you are leader" for ${id}`);
        node.send(from, { type: 'yes', id });
      },
      elected: (state) => void (state.follows = false),
    },
  });

const far = (retryId: string) => follower({ 100: 'A', 600: retryId });

export const etcd2025 = defineScenario({
  name: 'incident/etcd-2025',
  description: 'etcd, 2025: a late reply tricks a deposed leader into serving a stale read',
  nodes: { client: follower({ 1500: 'B' }), leader, near: follower({ 1400: 'lead' }), far: far('C') },
  faults: [
    { kind: 'slow-link', from: ['far'], to: ['leader'], extraMicros: SECOND, at: 0, until: 3 * SECOND },
    { kind: 'partition', groups: [['leader'], ['near']], at: 1_200_000, until: 3 * SECOND },
  ],
  checks: [always('reads are not stale', ({ leader }) => !leader.state.served.includes('B') || 'read B returns x = 1')],
  bugs: { 'reuses-the-id': { far: far('A') } },
});
