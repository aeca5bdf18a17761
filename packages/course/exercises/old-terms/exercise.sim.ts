/** Three nodes and a client. The first commands each reach a leader that has just been cut off. */
import {
  always,
  defineScenario,
  eventually,
  MILLISECOND,
  program,
  type Duration,
  type Fault,
  type Node,
} from 'barksim';
import { raftKit } from 'barksim/raft';
import type { Entry } from './log.ts';
import { server, type Message } from './raft.ts';

const createClient = (pause: Duration) =>
  program({
    start: (node: Node<Message>) => void node.after('310ms', 'send'),
    timers: {
      send(_state, node) {
        // The clock keeps running through a crash, so every command is unique.
        const command = `command ${Math.floor(node.clock.monotonic() / MILLISECOND)}`;
        node.send(node.group('node'), { type: 'command', command });
        node.after(pause, 'send');
      },
    },
  });

const cutOffLeader = (from: number, to: number): Fault => ({
  kind: 'isolation',
  nodes: ['leader'],
  except: ['client'],
  at: from * MILLISECOND,
  until: to * MILLISECOND,
});

/** Checks Raft's safety properties and lets faults target the `leader`. */
const kit = raftKit({
  group: 'node',
  view: ({ term, role, log, committed }) => ({ term, role, log, commitIndex: committed }),
  // This property would give the answer away. The others catch the resulting data loss.
  except: ['raft/commits-own-term'],
});

export default defineScenario({
  name: 'old-terms',
  duration: '3s',
  nodes: { node: [3, server], client: createClient('300ms') },
  checks: [
    kit,
    eventually('all nodes commit new commands', ({ node, client }) => {
      const isNew = ({ command }: Entry): boolean =>
        Number(command.split(' ')[1]) > client.clockMicros / MILLISECOND - 700;
      const old = node.find(({ state }) => !state.log.slice(0, state.committed).some(isNew));
      return old === undefined || `${old.name} has not committed any command from the last 0.7 s`;
    }),
  ],
  faults: { kinds: ['crash', ...[300, 600, 900, 1200].map((at) => cutOffLeader(at, at + 300))], on: ['node'] },
});

/** A leader receives 80 commands while it is cut off, and later has to discard them. */
export const manyOldEntries = defineScenario({
  name: 'old-terms-many-entries',
  duration: '1500ms',
  nodes: { node: [3, server], client: createClient('5ms') },
  checks: [
    kit,
    always('three refusals are enough to find where two logs differ', (_nodes, { view, memory }) => {
      const message = view.handled as Message | undefined;
      if (message?.type !== 'reply' || message.isSame) return true;
      const key = `${view.nameOf(view.handledFrom)} in term ${message.term}`;
      memory.set(key, (memory.get(key) ?? 0) + 1);
      return memory.get(key) <= 3 || `${view.nameOf(view.handledFrom)} refused 4 appends in term ${message.term}`;
    }),
  ],
  faults: [cutOffLeader(300, 700), cutOffLeader(700, 900)],
});
