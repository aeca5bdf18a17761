/**
 * Causal broadcast: in a group chat, no member sees an answer before its question (Birman, Schiper and Stephenson,
 * 1991). A member shows a post only after showing everything that its author had seen.
 */
import { always, defineScenario, eventually, MILLISECOND, program, type Node, type NodeId } from 'barksim';

const POSTS = 5;

interface Post {
  name: string;
  /** The post that this one answers. */
  answers: string | null;
}

/** `seen` is the vector clock: how many posts the author had seen from each member. */
type Message = { type: 'post'; post: Post; author: NodeId; seen: number[] };

/** Whether this is the author's next post, and the clock `mine` covers everything that the author had seen. */
const isNext = ({ author, seen }: Message, mine: number[]) =>
  seen.every((count, member) => (member === author ? mine[member] === count : mine[member]! >= count));

const createMember = (mayShow = isNext) =>
  program({
    start(node: Node<Message>) {
      node.after(node.random.int(1, 50) * MILLISECOND, 'write');
      return { chat: [] as Post[], seen: node.group('member').map(() => 0), waiting: [] as Message[] };
    },
    timers: {
      write({ chat, seen }, node) {
        const post = { name: `${node.name}-${seen[node.id]! + 1}`, answers: chat.at(-1)?.name ?? null };
        node.sendToPeers({ type: 'post', post, author: node.id, seen });
        chat.push(post);
        seen[node.id]! += 1;
        if (seen[node.id]! < POSTS) node.after(node.random.int(1, 50) * MILLISECOND, 'write');
      },
    },
    on: {
      post({ chat, seen, waiting }, message) {
        waiting.push(message);
        for (;;) {
          const next = waiting.findIndex((each) => mayShow(each, seen));
          if (next < 0) return;
          const [{ post, author }] = waiting.splice(next, 1) as [Message];
          chat.push(post);
          seen[author]! += 1;
        }
      },
    },
  });

export default defineScenario({
  name: 'vector-clocks',
  duration: '4s',
  nodes: { member: [4, createMember()] },
  // Members never resend a post, so these faults must not lose messages.
  faults: { kinds: ['slow-link', 'pause', 'reorder'], until: '1200ms' },
  checks: [
    always('no answer before its question', ({ member }, { node }) => {
      const reader = member.find(({ id }) => id === node?.id);
      const last = reader?.state.chat.at(-1);
      if (!last?.answers || reader!.state.chat.some(({ name }) => name === last.answers)) return true;
      return `${reader!.name} sees ${last.name}, but not ${last.answers}, which it answers`;
    }),
    eventually(
      'all members see all posts',
      ({ member }) => member.every(({ state }) => state.chat.length >= POSTS * member.length) || 'a post is missing',
    ),
  ],
  bugs: {
    'shows-at-once': { member: createMember(() => true) },
    'orders-each-author': { member: createMember(({ author, seen }, mine) => mine[author] === seen[author]) },
  },
});
