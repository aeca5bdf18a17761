/** Redis Sentinel, 2013. The bug is that the primary acknowledges a write before its replica has it. */
import { always, defineScenario, program, SECOND, type Node } from '@barksim/authoring';
import { describeLostWrites, writer } from './writer.ts';

type Message = { type: 'write' | 'ok'; item: number } | { type: 'copy' | 'copied'; term: number; items: number[] };

const server = (waitsForCopy: boolean) =>
  program({
    start(node: Node<Message>) {
      node.after('100ms', 'beat');
      return { term: 1, isPrimary: node.name === 'server1', items: [] as number[], missed: 0 };
    },
    timers: {
      beat(state, node) {
        node.after('100ms', 'beat');
        if (state.isPrimary) return node.sendToPeers({ type: 'copy', term: state.term, items: state.items });
        if ((state.missed += 1) < 10) return;
        Object.assign(state, { isPrimary: true, term: state.term + 1 });
        node.probe.note(() => 'hears nothing from the primary and is promoted');
      },
    },
    on: {
      write({ isPrimary, items }, { item }, from, node) {
        if (isPrimary) items.push(item);
        if (isPrimary && !waitsForCopy) node.send(from, { type: 'ok', item });
      },
      copy(state, { term, items }, from, node) {
        if (term < state.term) return;
        if (state.isPrimary) node.probe.note(() => "steps down and replaces its data with the new primary's");
        Object.assign(state, { term, items, missed: 0, isPrimary: false });
        if (waitsForCopy) node.send(from, { type: 'copied', term, items });
      },
      copied(_state, { items }, _from, node) {
        for (const item of items) node.send(node.find('client'), { type: 'ok', item });
      },
    },
  });

export const redis2013 = defineScenario({
  name: 'incident/redis-2013',
  description: 'Redis Sentinel, 2013: writes accepted by a deposed primary are lost',
  nodes: { client: writer('server', '1s'), server: [2, server(true)] },
  faults: [{ kind: 'isolation', nodes: ['server2'], at: 1.5 * SECOND, until: 4.5 * SECOND }],
  duration: '8s',
  checks: [always('acknowledged writes are kept', ({ client, server }) => describeLostWrites(client, server))],
  bugs: { 'answers-at-once': { server: server(false) } },
});
