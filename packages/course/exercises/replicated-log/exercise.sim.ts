/** A client sends commands to five nodes, while some of them crash, pause or cannot reach the others. */
import { defineScenario, MILLISECOND, program, type Node } from 'barksim';
import type { Entry } from './log.ts';
import { server, type Message } from './raft.ts';

const client = program({
  start: (node: Node<Message>) => void node.after('20ms', 'send'),
  timers: {
    send(_state, node) {
      // The clock goes on after a crash, so that no command comes twice.
      const command = `command ${Math.floor(node.clock.monotonic() / MILLISECOND)}`;
      node.send(node.group('node'), { type: 'command', command });
      node.after('40ms', 'send');
    },
  },
});

const nodes = { node: [5, server], client } as const;

export default defineScenario({
  name: 'replicated-log',
  duration: '2s',
  nodes,
  network: { duplicatePpm: 20_000, duplicateSpreadMicros: 60_000 },
  faults: { kinds: ['crash', 'partition', 'isolation', 'pause', 'loss'], on: ['node'] },
  // Many faults affect the leader.
  roles: { leader: ({ node }) => node.find(({ isUp, state }) => isUp && state.role === 'leader') },
  always: {
    'committed entries are the same everywhere, and stay': (_nodes, { node, memory }) => {
      if (node?.state?.log === undefined) return undefined;
      const { log, committed } = node.state;
      const all: string[] = memory.get('committed') ?? [];
      for (let at = 0; at < committed; at += 1) {
        const command = log[at]?.command ?? 'nothing';
        all[at] ??= command;
        if (all[at] !== command)
          return `log[${at}] was committed as '${all[at]}', and ${node.name} has ${command} there`;
      }
      memory.set('committed', all);
      return undefined;
    },
    'a follower has what the leader knows for certain': (nodes, { node }) => {
      if (node?.state?.role !== 'leader') return undefined;
      const { log, term, followers } = node.state;
      const wrong = nodes.node.find(({ id, isUp, state }) => {
        if (!isUp || state.term !== term) return false;
        const certain: Entry[] = log.slice(0, followers[id]?.known);
        return certain.some(({ term: entryTerm }, at) => entryTerm !== state.log[at]?.term);
      });
      return (
        wrong === undefined ||
        `${node.name} counts ${followers[wrong.id]!.known} entries of ${wrong.name}, but not all are the same`
      );
    },
  },
  atTheEnd: {
    'all nodes commit new commands': ({ node, client }) => {
      const isNew = ({ command }: Entry): boolean =>
        Number(command.split(' ')[1]) > client.clockMicros / MILLISECOND - 300;
      const old = node.find(({ state }) => !state.log.slice(0, state.committed).some(isNew));
      return old === undefined || `${old.name} has not committed any command of the last 0.3 s`;
    },
  },
});

/** Without faults, no entry must travel more often than needed. */
export const withoutFaults = defineScenario({
  name: 'replicated-log-without-faults',
  duration: '1s',
  nodes,
  faults: [],
  always: {
    'the leader sends each entry once to each follower': (_nodes, { node, view, memory }) => {
      const message = view.handled as Message | undefined;
      if (message?.type !== 'append' || node === undefined) return undefined;
      for (const { command } of message.part.entries) {
        const key = `${node.name} got '${command}'`;
        if (memory.has(key)) return `${key} twice`;
        memory.set(key, true);
      }
      return undefined;
    },
  },
});
