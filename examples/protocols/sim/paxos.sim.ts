/**
 * Paxos: five nodes each propose a value and agree on one of them (Lamport, "Paxos Made Simple", 2001).
 *
 * A proposer first asks a majority for their votes so far. It may propose its own value only if there are none.
 */
import { always, defineScenario, eventually, MILLISECOND, program, type Node, type NodeId } from 'barksim';

interface Vote {
  ballot: number;
  value: string;
}

type Message =
  | { type: 'prepare'; ballot: number }
  | { type: 'promise'; ballot: number; voted: Vote | null }
  | { type: 'accept' | 'accepted'; vote: Vote }
  | { type: 'chosen'; value: string };

/** The acceptor state, which must survive a crash. */
const memoryOf = (node: Node) => node.disk.cell<{ promised: number; voted: Vote | null }>('acceptor');

const rules = {
  /** Reuses the value from the latest vote, because it may already have been chosen. */
  valueFor: (votes: Vote[], own: string) => votes.toSorted((a, b) => b.ballot - a.ballot)[0]?.value ?? own,
  /** A promise rules out all earlier ballots. */
  isOver: (ballot: number, promised: number) => ballot < promised,
};

const server = ({ valueFor, isOver } = rules) =>
  program({
    start(node: Node<Message>) {
      node.after(node.random.int(0, 5) * MILLISECOND, 'propose');
      const promises: Record<NodeId, Vote | null> = {};
      return { ballot: 0, promises, accepted: [] as NodeId[], chosen: null as string | null };
    },
    timers: {
      propose(state, node) {
        if (state.chosen !== null) return;
        const seen = Math.max(state.ballot, memoryOf(node).read()?.promised ?? 0);
        // Pick a ballot that is unique to this node and higher than any it has seen.
        state.ballot = (Math.floor(seen / 10) + 1) * 10 + node.id;
        state.promises = {};
        state.accepted = [];
        node.sendToGroup({ type: 'prepare', ballot: state.ballot });
        node.after(node.random.int(2, 40) * MILLISECOND, 'propose');
      },
    },
    on: {
      prepare(_state, { ballot }, from, node) {
        const { promised, voted } = memoryOf(node).read() ?? { promised: 0, voted: null };
        if (ballot <= promised) return;
        memoryOf(node).write({ promised: ballot, voted });
        node.sendWhenDurable(from, { type: 'promise', ballot, voted });
      },
      promise(state, { ballot, voted }, from, node) {
        const count = Object.keys(state.promises).length;
        if (ballot !== state.ballot || count === node.majority || from in state.promises) return;
        state.promises[from] = voted;
        if (count + 1 < node.majority) return;
        const votes = Object.values(state.promises).filter((vote) => vote !== null);
        node.sendToGroup({ type: 'accept', vote: { ballot, value: valueFor(votes, node.name) } });
      },
      accept(_state, { vote }, from, node) {
        if (isOver(vote.ballot, memoryOf(node).read()?.promised ?? 0)) return;
        memoryOf(node).write({ promised: vote.ballot, voted: vote });
        node.sendWhenDurable(from, { type: 'accepted', vote });
      },
      accepted(state, { vote }, from, node) {
        if (vote.ballot !== state.ballot || state.accepted.includes(from)) return;
        state.accepted.push(from);
        if (state.accepted.length === node.majority) node.sendToGroup({ type: 'chosen', value: vote.value });
      },
      chosen(state, { value }) {
        state.chosen ??= value;
      },
    },
  });

export default defineScenario({
  name: 'paxos',
  duration: '2s',
  nodes: { server: [5, server()] },
  explore: { timers: 2 },
  checks: [
    always('all nodes learn the same value', ({ server }) => {
      const values = new Set(server.map(({ state }) => state.chosen).filter((value) => value !== null));
      return values.size <= 1 || `${[...values].join(' and ')} were both chosen`;
    }),
    eventually(
      'a value is chosen',
      ({ server }) => server.some(({ state }) => state.chosen !== null) || 'no node has learned a value',
    ),
  ],
  bugs: {
    'ignores-votes': { server: server({ ...rules, valueFor: (_votes, own) => own }) },
    'breaks-promises': { server: server({ ...rules, isOver: () => false }) },
  },
});
