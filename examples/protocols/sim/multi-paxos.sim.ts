/**
 * Multi-Paxos: servers agree on a log (Lamport, "Paxos Made Simple", 2001). A new leader collects earlier votes once,
 * and after that each entry takes a single round trip.
 */
import { always, defineScenario, eventually, MILLISECOND, program, type Node, type NodeId } from 'barksim';

type Vote = { ballot: number; slot: number; value: string };
type Message =
  | { type: 'prepare'; ballot: number }
  | { type: 'promise'; ballot: number; votes: Vote[] }
  | { type: 'accept' | 'accepted' | 'chosen'; vote: Vote };

const promisedOf = (node: Node) => node.disk.cell<number>('promised');
const votesOf = (node: Node) => node.disk.cell<Vote[]>('votes');

const rules = {
  /** Reuses the value from the slot's latest vote, because it may already have been chosen. */
  valueFor: (votes: Vote[], own: string) => votes.toSorted((a, b) => b.ballot - a.ballot)[0]?.value ?? own,
  isChosen: (accepted: NodeId[], node: Node) => accepted.length === node.majority,
};

const createServer = ({ valueFor, isChosen } = rules) =>
  program({
    start(node: Node<Message>) {
      const timer = node.after(node.random.int(1, 100) * MILLISECOND, 'campaign');
      const promises: Record<NodeId, Vote[]> = {};
      return { timer, ballot: 0, promises, slot: 0, accepted: [] as NodeId[], log: {} as Record<number, string> };
    },
    timers: {
      campaign(state, node) {
        state.ballot = (Math.floor((promisedOf(node).read() ?? 0) / 10) + 1) * 10 + node.id;
        state.promises = {};
        node.sendToGroup({ type: 'prepare', ballot: state.ballot });
        state.timer = node.after(node.random.int(50, 150) * MILLISECOND, 'campaign');
      },
      /** Proposes an entry, retrying until it is chosen. */
      propose({ ballot, promises, slot }, node, asked: number) {
        if (asked !== slot || Object.keys(promises).length < node.majority) return;
        const votes = Object.values(promises).flatMap((all) => all.filter((vote) => vote.slot === slot));
        node.sendToGroup({ type: 'accept', vote: { ballot, slot, value: valueFor(votes, `${node.name}-${slot}`) } });
        node.after('20ms', 'propose', slot);
      },
    },
    on: {
      prepare(state, { ballot }, from, node) {
        if (ballot <= (promisedOf(node).read() ?? 0)) return;
        if (ballot !== state.ballot) state.promises = {};
        promisedOf(node).write(ballot);
        node.sendWhenDurable(from, { type: 'promise', ballot, votes: votesOf(node).read() ?? [] });
      },
      promise(state, { ballot, votes }, from, node) {
        if (ballot !== state.ballot || Object.keys(state.promises).length === node.majority) return;
        state.promises[from] = votes;
        state.slot = 0;
        state.accepted = [];
        if (Object.keys(state.promises).length === node.majority) node.after(0, 'propose', 0);
      },
      accept(state, { vote }, from, node) {
        if (vote.ballot < (promisedOf(node).read() ?? 0)) return;
        const others = (votesOf(node).read() ?? []).filter(({ slot }) => slot !== vote.slot);
        promisedOf(node).write(vote.ballot);
        votesOf(node).write([...others, vote]);
        node.sendWhenDurable(from, { type: 'accepted', vote });
        node.resetTimer(state.timer, node.random.int(50, 150) * MILLISECOND);
      },
      accepted(state, { vote }, from, node) {
        if (vote.ballot !== state.ballot || vote.slot !== state.slot || state.accepted.includes(from)) return;
        state.accepted.push(from);
        if (!isChosen(state.accepted, node)) return;
        node.sendToGroup({ type: 'chosen', vote });
        state.slot += 1;
        state.accepted = [];
        node.after('20ms', 'propose', state.slot);
      },
      chosen: ({ log }, { vote }) => void (log[vote.slot] ??= vote.value),
    },
  });

export default defineScenario({
  name: 'multi-paxos',
  duration: '2s',
  nodes: { server: [3, createServer()] },
  checks: [
    always('all servers learn the same log', (_nodes, { node, memory }) => {
      for (const [slot, value] of Object.entries(node?.state.log ?? {})) {
        if (!memory.has(slot)) memory.set(slot, value);
        if (memory.get(slot) !== value) return `${node!.name} learned ${value}, but others learned ${memory.get(slot)}`;
      }
      return true;
    }),
    eventually('the log grows', ({ server }) => server.some(({ state }) => 20 in state.log) || 'there is no entry 20'),
  ],
  bugs: {
    'ignores-votes': { server: createServer({ ...rules, valueFor: (_votes, own) => own }) },
    'needs-no-majority': { server: createServer({ ...rules, isChosen: () => true }) },
  },
});
