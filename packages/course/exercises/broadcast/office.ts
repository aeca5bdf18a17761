/** Each of the 25 people in an office has some news, and everyone needs to hear all of it quickly. */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';

export type Message = { type: 'news' | 'thanks'; news: string[] };

interface State {
  known: string[];
  /** News to pass on, by recipient. `outbox[3]` is for the person with id 3. */
  outbox: string[][];
}

/** Returns the people this person talks to. */
function neighborsOf(node: Node): readonly NodeId[] {
  // HOLE 1: it gets loud if all 25 people talk to each other. Who really needs to? The ids run from 0 to 24.
  //| return node.peers;
  const parentOf = (id: NodeId) => Math.floor((id - 1) / 5);
  return node.peers.filter((peer) => parentOf(peer) === node.id || parentOf(node.id) === peer);
  // END 1
}

function learn(state: State, news: string[], from: NodeId, node: Node<Message>): void {
  const unknown = news.filter((each) => !state.known.includes(each));
  if (unknown.length === 0) return;
  state.known.push(...unknown);
  const others = neighborsOf(node).filter((neighbor) => neighbor !== from);
  // HOLE 2: the others need to hear this too. Does it have to go out right away, in its own message?
  //| node.send(others, { type: 'news', news: unknown });
  for (const other of others) state.outbox[other]!.push(...unknown);
  // END 2
}

export const person = program({
  start(node: Node<Message>): State {
    node.after(node.random.int(1, 100) * MILLISECOND, 'findOut');
    node.after('50ms', 'talk');
    return { known: [], outbox: node.group('person').map(() => []) };
  },
  timers: {
    findOut(state, node) {
      learn(state, [`${node.name}'s news`], node.id, node);
    },
    talk(state, node) {
      // HOLE 3: this runs every 50 ms. Is there anything to send or resend?
      for (const neighbor of neighborsOf(node)) {
        const news = state.outbox[neighbor]!;
        if (news.length > 0) node.send(neighbor, { type: 'news', news });
      }
      // END 3
      node.after('50ms', 'talk');
    },
  },
  on: {
    news(state, { news }, from, node) {
      learn(state, news, from, node);
      node.send(from, { type: 'thanks', news });
    },
    thanks(state, { news }, from) {
      // HOLE 4: `from` has heard this news. What does that change?
      state.outbox[from] = state.outbox[from]!.filter((each) => !news.includes(each));
      // END 4
    },
  },
});
