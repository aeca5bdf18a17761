/** A group chat. Members show a post only after they have shown every post that its author had seen. */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';

export interface Message {
  type: 'post';
  text: string;
  author: NodeId;
  /** The author's clock just before writing the post. */
  clock: number[];
}

interface State {
  /** The posts on the screen. */
  chat: string[];
  /** How many posts are on the screen, by author. `clock[2]` counts the posts from the member with id 2. */
  clock: number[];
  /** Posts that arrived too early to be shown. */
  waiting: Message[];
}

function show(state: State, { text, author }: Message): void {
  state.chat.push(text);
  state.clock[author]! += 1;
}

export const member = program({
  start(node: Node<Message>): State {
    node.after(node.random.int(1, 50) * MILLISECOND, 'write');
    return { chat: [], clock: node.group('member').map(() => 0), waiting: [] };
  },
  timers: {
    write(state, node) {
      const count = state.clock[node.id]! + 1;
      // HOLE 1: what do the others need to know about this member's screen?
      //| const clock: number[] = [];
      const { clock } = state;
      // END 1
      const post: Message = { type: 'post', text: `${node.name}-${count}`, author: node.id, clock };
      node.sendToPeers(post);
      show(state, post);
      if (count < 3) node.after(node.random.int(1, 50) * MILLISECOND, 'write');
    },
  },
  on: {
    post(state, post) {
      // HOLE 2: a post that can't be shown yet has to wait. When should you check it again?
      //| if (canShow(post, state)) show(state, post);
      state.waiting.push(post);
      for (;;) {
        const next = state.waiting.findIndex((each) => canShow(each, state));
        if (next < 0) return;
        const [shown] = state.waiting.splice(next, 1);
        show(state, shown!);
      }
      // END 2
    },
  },
});

/** Whether the member has seen everything that the author of the post had seen. */
function canShow(post: Message, { clock }: State): boolean {
  // HOLE 3: compare the author's `post.clock` with this member's own `clock`.
  //| return true;
  return post.clock.every((count, member) => count <= clock[member]!);
  // END 3
}
