/**
 * SWIM: members detect failures without a master (Das, Gupta and Motivala, 2002). Each member pings one peer at a
 * time, and asks another peer to try if there is no answer. Every message carries its sender's beliefs.
 */
import { defineScenario, eventually, MILLISECOND, program, SECOND, type Node, type NodeId } from 'barksim';

const PERIOD = 50 * MILLISECOND;
const RANK = { alive: 0, suspect: 1, dead: 2 };

interface Belief {
  status: keyof typeof RANK;
  /** A member increments its own incarnation to refute a claim that it has failed. */
  incarnation: number;
}

type Message = { type: 'ping' | 'ping-for-me' | 'ack'; target: NodeId; asker: NodeId; beliefs: Belief[] };

/** `awaited` is the member that was pinged but hasn't answered yet. */
type State = { beliefs: Belief[]; awaited: NodeId | null };

const isNewer = (theirs: Belief, mine: Belief) =>
  theirs.incarnation > mine.incarnation ||
  (theirs.incarnation === mine.incarnation && RANK[theirs.status] > RANK[mine.status]);

const rules = {
  nextIncarnation: (incarnation: number) => incarnation + 1,
  /** Dead members are pinged too, because they may just have been behind a partition. */
  mayPing: (_belief: Belief) => true,
};

const createMember = ({ nextIncarnation, mayPing } = rules) => {
  function believe(state: State, id: NodeId, { status, incarnation }: Belief, node: Node<Message>): void {
    const isContradicted = id === node.id && status !== 'alive';
    if (isContradicted) state.beliefs[id] = { status: 'alive', incarnation: nextIncarnation(incarnation) };
    else state.beliefs[id] = { status, incarnation };
    if (status === 'suspect' && !isContradicted) node.after(5 * PERIOD, 'bury', { id, incarnation });
  }
  const learn = (state: State, beliefs: Belief[], node: Node<Message>) =>
    beliefs.forEach((belief, id) => isNewer(belief, state.beliefs[id]!) && believe(state, id, belief, node));
  return program({
    start(node: Node<Message>): State {
      node.after(node.random.int(0, 50) * MILLISECOND, 'ping');
      return { beliefs: node.group('member').map(() => ({ status: 'alive', incarnation: 0 })), awaited: null };
    },
    timers: {
      ping(state, node) {
        const belief = state.awaited === null ? undefined : state.beliefs[state.awaited];
        if (belief?.status === 'alive') believe(state, state.awaited!, { ...belief, status: 'suspect' }, node);
        const target = node.random.pick(node.peers);
        state.awaited = mayPing(state.beliefs[target]!) ? target : null;
        if (state.awaited !== null) node.send(target, { type: 'ping', target, asker: node.id, beliefs: state.beliefs });
        node.after(PERIOD / 4, 'ask-another');
        node.after(PERIOD, 'ping');
      },
      'ask-another'({ awaited: target, beliefs }, node) {
        if (target !== null)
          node.send(node.random.pick(node.peers), { type: 'ping-for-me', target, asker: node.id, beliefs });
      },
      bury(state, node, { id, incarnation }: { id: NodeId; incarnation: number }) {
        const belief = state.beliefs[id]!;
        if (belief.status === 'suspect' && belief.incarnation === incarnation) belief.status = 'dead';
      },
    },
    on: {
      ping(state, { target, asker, beliefs }, _from, node) {
        learn(state, beliefs, node);
        node.send(asker, { type: 'ack', target, asker, beliefs: state.beliefs });
      },
      'ping-for-me'(state, { target, asker, beliefs }, _from, node) {
        learn(state, beliefs, node);
        node.send(target, { type: 'ping', target, asker, beliefs: state.beliefs });
      },
      ack(state, { target, beliefs }, _from, node) {
        learn(state, beliefs, node);
        if (target === state.awaited) state.awaited = null;
      },
    },
  });
};

export default defineScenario({
  name: 'swim',
  duration: '5s',
  nodes: { member: [5, createMember()] },
  faults: ['crash', 'partition', 'loss', 'pause', { kind: 'crash', nodes: ['member5'], at: 3 * SECOND }],
  checks: [
    eventually('members know who is alive', ({ member }) => {
      for (const { name, state } of member.filter(({ isUp }) => isUp)) {
        const wrong = member.find(({ id, isUp }) => (state.beliefs[id]!.status === 'alive') !== isUp);
        if (wrong) return `${name} believes that ${wrong.name} is ${state.beliefs[wrong.id]!.status}`;
      }
      return true;
    }),
  ],
  bugs: {
    'keeps-its-incarnation': { member: createMember({ ...rules, nextIncarnation: (incarnation) => incarnation }) },
    'gives-up-the-dead': { member: createMember({ ...rules, mayPing: ({ status }) => status !== 'dead' }) },
  },
});
