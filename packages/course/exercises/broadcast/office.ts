/** Each of 25 people in an office has news. Soon, everybody must know all of it. */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';

export type Message = { type: 'news' | 'thanks'; news: string[] };

interface State {
  known: string[];
  /** The news that this person has for others. `outbox[3]` is for the person with the id 3. */
  outbox: string[][];
}

/** The people with whom this one talks. */
function neighborsOf(node: Node): readonly NodeId[] {
  // HOLE 1: 25 people who all talk to each other are loud. Who must talk to whom? The ids are 0 to 24.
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
  // HOLE 2: the others must know this too. Does it need a message of its own?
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
      // HOLE 3: this runs every 50 ms. Is there anything to tell, or to tell again?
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
