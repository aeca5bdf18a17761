/** A client sends commands to five nodes while some of them crash, pause or are cut off. */
import { always, defineScenario, eventually, MILLISECOND, program, type Node, type NodeView } from 'barksim';
import { raftKit } from 'barksim/raft';
import type { Entry } from './log.ts';
import { server, type Message } from './raft.ts';

const client = program({
  start: (node: Node<Message>) => void node.after('20ms', 'send'),
  timers: {
    send(_state, node) {
      // The clock keeps running through a crash, so every command is unique.
      const command = `command ${Math.floor(node.clock.monotonic() / MILLISECOND)}`;
      node.send(node.group('node'), { type: 'command', command });
      node.after('40ms', 'send');
    },
  },
});

const nodes = { node: [5, server], client } as const;

const checks = [
  // Checks Raft's safety properties and lets faults target the leader.
  raftKit({
    group: 'node',
    view: ({ term, role, log, committed, followers }) => ({
      term,
      role,
      log,
      commitIndex: committed,
      matchIndex: [0, 1, 2, 3, 4].map((node) => followers[node]?.known),
    }),
  }),
  eventually<{ node: readonly NodeView[]; client: NodeView }>('all nodes commit new commands', ({ node, client }) => {
    const isNew = ({ command }: Entry): boolean =>
      Number(command.split(' ')[1]) > client.clockMicros / MILLISECOND - 300;
    const old = node.find(({ isUp, state }) => isUp && !state.log.slice(0, state.committed).some(isNew));
    return old === undefined || `${old.name} has not committed any command from the last 0.3 s`;
  }),
];

export default defineScenario({
  name: 'replicated-log',
  duration: '2s',
  nodes,
  network: { duplicatePpm: 20_000, duplicateSpreadMicros: 60_000 },
  faults: { kinds: ['crash', 'partition', 'isolation', 'pause', 'loss'], on: ['node'] },
  checks,
});

/** A leader collects commands while cut off. When it rejoins, two other nodes die, and the last three must agree. */
export const withThreeLeft = defineScenario({
  name: 'replicated-log-with-three-left',
  duration: '1800ms',
  nodes,
  faults: [
    { kind: 'isolation', nodes: ['leader'], except: ['client'], at: 300 * MILLISECOND, until: 600 * MILLISECOND },
    { kind: 'crash', nodes: ['leader', 'best-follower'], at: 600 * MILLISECOND },
  ],
  checks,
});

/** Without faults, the leader must not resend entries. */
export const withoutFaults = defineScenario({
  name: 'replicated-log-without-faults',
  duration: '1s',
  nodes,
  faults: [],
  checks: [
    always('the leader sends each entry once to each follower', (_nodes, { node, view, memory }) => {
      const message = view.handled as Message | undefined;
      if (message?.type !== 'append' || node === undefined) return true;
      for (const { command } of message.part.entries) {
        const key = `${node.name} got '${command}'`;
        if (memory.has(key)) return `${key} twice`;
        memory.set(key, true);
      }
      return true;
    }),
  ],
});
