/**
 * Five nodes elect a leader, as in Raft (Ongaro and Ousterhout, 2014, section 5.2). Time is divided into terms. In each
 * term, a node votes for at most one candidate. A candidate that wins a majority becomes the leader for that term.
 */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';

export type Message = { type: 'voteForMe' | 'vote' | 'heartbeat'; term: number };

interface State {
  role: 'follower' | 'candidate' | 'leader';
  term: number;
  votedFor: NodeId | null;
  /** The nodes that have voted for this candidate. */
  votes: NodeId[];
  timer: number;
}

/** The node's storage on disk. Unlike the state, it survives a crash. */
const diskOf = (node: Node) => node.disk.cell<{ term: number; votedFor: NodeId | null }>('vote');

/** Restarts the election timer. `noLeader` runs unless the node hears from a leader in time. */
function waitForLeader(state: State, node: Node<Message>): void {
  node.cancelTimer(state.timer);
  // HOLE 1: how long should a node wait? What happens if they all wait the same amount of time?
  //| state.timer = node.after('100ms', 'noLeader');
  state.timer = node.after(node.random.int(80, 160) * MILLISECOND, 'noLeader');
  // END 1
}

/** Makes the node a follower if `term` is later than its own. */
function followTerm(state: State, term: number, node: Node<Message>): void {
  if (term <= state.term) return;
  Object.assign(state, { role: 'follower', term, votedFor: null });
  waitForLeader(state, node);
}

export const server = program({
  start(node: Node<Message>): State {
    const state: State = { role: 'follower', term: 0, votedFor: null, votes: [], timer: 0 };
    // HOLE 2: the node is starting for the first time or restarting after a crash. What must it remember?
    Object.assign(state, diskOf(node).read());
    // END 2
    waitForLeader(state, node);
    return state;
  },
  timers: {
    noLeader(state, node) {
      Object.assign(state, { role: 'candidate', term: state.term + 1, votedFor: node.id, votes: [node.id] });
      diskOf(node).write({ term: state.term, votedFor: node.id });
      node.sendWhenDurable(node.peers, { type: 'voteForMe', term: state.term });
      waitForLeader(state, node);
    },
    sendHeartbeat(state, node) {
      if (state.role !== 'leader') return;
      node.sendToPeers({ type: 'heartbeat', term: state.term });
      node.after('20ms', 'sendHeartbeat');
    },
  },
  on: {
    voteForMe(state, { term }, candidate, node) {
      followTerm(state, term, node);
      // HOLE 3: vote for this candidate, or stay silent? A node that votes should also call `waitForLeader`.
      //| node.send(candidate, { type: 'vote', term });
      if (term < state.term || (state.votedFor !== null && state.votedFor !== candidate)) return;
      state.votedFor = candidate;
      diskOf(node).write({ term, votedFor: candidate });
      node.sendWhenDurable(candidate, { type: 'vote', term });
      waitForLeader(state, node);
      // END 3
    },
    vote(state, { term }, voter, node) {
      if (term !== state.term || state.role !== 'candidate') return;
      // HOLE 4: count the vote. A new `leader` cancels its timer and calls `node.after(0, 'sendHeartbeat')`.
      if (!state.votes.includes(voter)) state.votes.push(voter);
      if (state.votes.length < node.majority) return;
      state.role = 'leader';
      node.cancelTimer(state.timer);
      node.after(0, 'sendHeartbeat');
      // END 4
    },
    heartbeat(state, { term }, _leader, node) {
      followTerm(state, term, node);
      if (term < state.term) return;
      state.role = 'follower';
      waitForLeader(state, node);
    },
  },
});
