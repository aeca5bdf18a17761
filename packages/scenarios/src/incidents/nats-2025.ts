/** NATS JetStream 2.12.1, 2025. The bug is that a server acknowledges a write before syncing it to disk. */
import { always, defineScenario, program, SECOND, type Node } from '@barksim/authoring';
import { describeLostWrites, writer } from './writer.ts';

type Message = { type: 'write' | 'stored' | 'ok'; item: number };

const stream = (node: Node) => node.disk.cell<number[]>('stream');

const server = (reply: 'send' | 'sendWhenDurable') =>
  program({
    start(node: Node<Message>) {
      node.after('120s', 'sync');
      const items = stream(node).read() ?? [];
      node.probe.note(() => `starts and finds ${items.length} writes on its disk`);
      return { items, copies: {} as Record<number, number> };
    },
    timers: {
      sync(_state, node) {
        node.probe.note(() => 'syncs its disk, as it does every two minutes');
        node.disk.sync();
        node.after('120s', 'sync');
      },
    },
    on: {
      write({ items }, { item }, _from, node) {
        items.push(item);
        stream(node).write(items);
        node[reply](node.find('server1'), { type: 'stored', item });
      },
      stored({ copies }, { item }, _from, node) {
        copies[item] = (copies[item] ?? 0) + 1;
        if (copies[item] === node.majority) node.send(node.find('client'), { type: 'ok', item });
      },
    },
  });

export const nats2025 = defineScenario({
  name: 'incident/nats-2025',
  description: 'NATS, 2025: a power failure loses acknowledged messages that were not yet on disk',
  nodes: { client: writer('server', '50s'), server: [3, server('sendWhenDurable')] },
  faults: [{ kind: 'crash', nodes: ['server1', 'server2', 'server3'], at: 210 * SECOND, until: 220 * SECOND }],
  duration: '400s',
  checks: [always('acknowledged writes are kept', ({ client, server }) => describeLostWrites(client, server))],
  bugs: { 'answers-before-saving': { server: server('send') } },
});
