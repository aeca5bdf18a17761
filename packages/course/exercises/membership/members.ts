/** The members of a group work out which of them are dead, without a leader. */
import { program, type Node, type NodeId } from 'barksim';

export interface Message {
  /** "Are you there?", "Please ask `target` for me", and "Yes, `target` is here". */
  type: 'ping' | 'pingForMe' | 'ack';
  target: NodeId;
  /** The member that started the ping. */
  asker: NodeId;
  /** The sender's view of each member. */
  lives: number[];
}

interface State {
  /** This member's view of each member: 0 is alive, 1 is dead, 2 is alive again, 3 is dead again... */
  lives: number[];
  /** Fires if the pinged member doesn't answer. */
  timer: number;
}

const isAlive = (life: number) => life % 2 === 0;

function chooseTarget(state: State, node: Node): NodeId {
  // HOLE 1: this runs every 50 ms. Which member should be pinged next?
  //| return node.peers[0]!;
  return node.random.pick(node.peers);
  // END 1
}

export const member = program({
  start(node: Node<Message>): State {
    node.after('10ms', 'ask');
    return { lives: node.group('member').map(() => 0), timer: 0 };
  },
  timers: {
    ask(state, node) {
      const target = chooseTarget(state, node);
      node.send(target, { type: 'ping', target, asker: node.id, lives: state.lives });
      state.timer = node.after('15ms', 'askHelper', target);
      node.after('50ms', 'ask');
    },
    askHelper(state, node, target: NodeId) {
      // HOLE 2: no answer, but `target` may be alive behind a broken connection. Who can find out?
      const helper = node.random.pick(node.peers.filter((peer) => peer !== target));
      node.send(helper, { type: 'pingForMe', target, asker: node.id, lives: state.lives });
      // END 2
      state.timer = node.after('25ms', 'giveUp', target);
    },
    giveUp({ lives }, _node, target: NodeId) {
      // HOLE 3: `target` didn't answer the helper either. What should this member believe now?
      if (isAlive(lives[target]!)) lives[target]! += 1;
      // END 3
    },
  },
  on: {
    ping(state, { target, asker, lives }, from, node) {
      learn(state, lives, node);
      node.send(from, { type: 'ack', target, asker, lives: state.lives });
    },
    pingForMe(state, { target, asker, lives }, _from, node) {
      learn(state, lives, node);
      node.send(target, { type: 'ping', target, asker, lives: state.lives });
    },
    ack(state, { target, asker, lives }, _from, node) {
      learn(state, lives, node);
      if (asker === node.id) node.cancelTimer(state.timer);
      // A helper passes the answer on.
      else node.send(asker, { type: 'ack', target, asker, lives: state.lives });
    },
  },
});

/** Merges another member's beliefs into this member's. The higher number wins. */
function learn(state: State, lives: number[], node: Node): void {
  state.lives = state.lives.map((life, member) => Math.max(life, lives[member]!));
  // HOLE 4: others may say that this member is dead. It objects, but nobody believes it. Why?
  //| if (!isAlive(state.lives[node.id]!)) state.lives[node.id] = 0;
  if (!isAlive(state.lives[node.id]!)) state.lives[node.id]! += 1;
  // END 4
}
