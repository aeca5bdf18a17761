/**
 * Five nodes elect a leader, as in Raft (Ongaro and Ousterhout, 2014, section 5.2). Time is divided into terms. In each
 * term, a node votes for at most one candidate. A candidate with the votes of a majority is the leader of the term.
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

/** This survives a crash. The state does not. */
const diskOf = (node: Node) => node.disk.cell<{ term: number; votedFor: NodeId | null }>('vote');

/** Starts to wait for a message of a leader. Without one, `noLeader` runs. */
function waitForLeader(state: State, node: Node<Message>): void {
  node.cancelTimer(state.timer);
  // HOLE 1: how long does a node wait? What happens if all wait equally long?
  //| state.timer = node.after('100ms', 'noLeader');
  state.timer = node.after(node.random.int(80, 160) * MILLISECOND, 'noLeader');
  // END 1
}

/** A message with a later term makes each node a follower. */
function followTerm(state: State, term: number, node: Node<Message>): void {
  if (term <= state.term) return;
  Object.assign(state, { role: 'follower', term, votedFor: null });
  waitForLeader(state, node);
}

export const server = program({
  start(node: Node<Message>): State {
    const state: State = { role: 'follower', term: 0, votedFor: null, votes: [], timer: 0 };
    // HOLE 2: a node starts for the first time, or again after a crash. What must it still know?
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
      // HOLE 3: vote for this candidate, or stay silent? A node that votes also starts to wait for the leader again.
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
      // HOLE 4: count the vote. A `leader` needs `node.after(0, 'sendHeartbeat')`, and does not wait for a leader any more.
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
