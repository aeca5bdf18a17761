/** RethinkDB 2.2, 2016. The bug is that a server removed from a table forgets that it was removed. */
import { always, defineScenario, program, SECOND, type Node, type NodeId } from '@barksim/authoring';

type Message = { type: 'join' | 'leave'; version: number } | { type: 'stand' | 'vote'; term: number };

const member = (remembersLeaving: boolean) =>
  program({
    start: (_node: Node<Message>) => ({ isMember: false, version: 0, votes: {} as Record<number, NodeId> }),
    on: {
      join(state, { version }, _from, node) {
        if (version > state.version) node.probe.note(() => 'joins the group, with no record of any vote');
        if (version > state.version) Object.assign(state, { isMember: true, version });
      },
      leave(state, { version }, _from, node) {
        node.probe.note(() => 'leaves the group and deletes its data');
        Object.assign(state, { isMember: false, version: remembersLeaving ? version : 0, votes: {} });
      },
      stand({ isMember, votes }, { term }, from, node) {
        if (!isMember || (votes[term] ??= from) !== from) return;
        node.probe.note(() => `votes for server${from + 1} in election ${term}`);
        node.send(from, { type: 'vote', term });
      },
    },
  });

/** One of two candidates in a three-node group. It becomes primary if the third node, `member`, votes for it. */
const server = program({
  start(node: Node<Message>) {
    node.after(node.name === 'server1' ? '200ms' : '900ms', 'stand');
    return { isPrimary: false };
  },
  timers: { stand: (_state, node) => node.send(node.find('member'), { type: 'stand', term: 1 }) },
  on: { vote: (state) => void (state.isPrimary = true) },
});

const administrator = program({
  start(node: Node<Message>) {
    node.after('50ms', 'invite');
    node.after('400ms', 'remove');
    return {};
  },
  timers: {
    invite: (_state, node) => node.send(node.find('member'), { type: 'join', version: 1 }),
    remove: (_state, node) => node.send(node.find('member'), { type: 'leave', version: 2 }),
  },
});

export const rethinkdb2016 = defineScenario({
  name: 'incident/rethinkdb-2016',
  description: 'RethinkDB, 2016: a removed server rejoins with no state and votes twice',
  nodes: { server: [2, server], member: member(true), administrator },
  faults: [{ kind: 'duplication', ppm: 1_000_000, afterMicros: SECOND / 2, to: ['member'], at: 0, until: SECOND / 10 }],
  checks: [
    always(
      'an election has one winner',
      ({ server }) => server.some(({ state }) => !state.isPrimary) || 'both servers win',
    ),
  ],
  bugs: { 'forgets-leaving': { member: member(false) } },
});
