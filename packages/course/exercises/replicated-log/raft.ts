/**
 * Five nodes replicate a log. This file is complete. It handles elections, messages and the disk, and leaves decisions
 * about the log to `log.ts`.
 */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';
import { mayVoteFor, learn, partAfter, store, termAt, type Entry, type Follower, type Part } from './log.ts';

export type Message =
  | { type: 'command'; command: string }
  | { type: 'voteForMe'; term: number; length: number; lastTerm: number }
  | { type: 'vote'; term: number }
  /** Carries the tail of the leader's log. With no entries, it serves as a heartbeat. */
  | { type: 'append'; term: number; part: Part; committed: number }
  /** If `isSame`, the follower's first `length` entries match the leader's. Otherwise, `length` is the next guess. */
  | { type: 'reply'; term: number; isSame: boolean; length: number };

interface State {
  role: 'follower' | 'candidate' | 'leader';
  term: number;
  votedFor: NodeId | null;
  votes: NodeId[];
  timer: number;
  log: Entry[];
  /** The number of committed entries. They must never change. */
  committed: number;
  /** The leader's view of each follower's log. */
  followers: Record<NodeId, Follower>;
}

const diskOf = (node: Node) => node.disk.cell<Pick<State, 'term' | 'votedFor' | 'log'>>('raft');

/** Writes the term, the vote and the whole log to disk. A real system would write only what changed. */
function save({ term, votedFor, log }: State, node: Node<Message>): void {
  diskOf(node).write({ term, votedFor, log });
}

function waitForLeader(state: State, node: Node<Message>): void {
  node.cancelTimer(state.timer);
  state.timer = node.after(node.random.int(80, 160) * MILLISECOND, 'noLeader');
}

function followTerm(state: State, term: number, node: Node<Message>): void {
  if (term <= state.term) return;
  // Other roles already have a timer running. Resetting it would let an outdated candidate hold off elections.
  if (state.role === 'leader') waitForLeader(state, node);
  Object.assign(state, { role: 'follower', term, votedFor: null });
  save(state, node);
}

/** Commits the entries that a majority has, with one exception that the next exercise explains. */
function commit(state: State, node: Node<Message>): void {
  const lengths = [state.log.length, ...Object.values(state.followers).map(({ known }) => known)];
  const length = lengths.toSorted((a, b) => b - a)[node.majority - 1]!;
  if (termAt(state.log, length) === state.term) state.committed = Math.max(state.committed, length);
}

export const server = program({
  start(node: Node<Message>): State {
    const state: State = {
      role: 'follower',
      term: 0,
      votedFor: null,
      votes: [],
      timer: 0,
      log: [],
      committed: 0,
      followers: {},
      ...diskOf(node).read(),
    };
    waitForLeader(state, node);
    return state;
  },
  timers: {
    noLeader(state, node) {
      Object.assign(state, { role: 'candidate', term: state.term + 1, votedFor: node.id, votes: [node.id] });
      save(state, node);
      const { term, log } = state;
      node.sendWhenDurable(node.peers, {
        type: 'voteForMe',
        term,
        length: log.length,
        lastTerm: termAt(log, log.length),
      });
      waitForLeader(state, node);
    },
    sendEntries(state, node) {
      const { role, term, log, committed, followers } = state;
      if (role !== 'leader') return;
      // The leader counts itself toward the majority, so its entries must be on disk before the others reply.
      for (const peer of node.peers)
        node.sendWhenDurable(peer, { type: 'append', term, part: partAfter(log, followers[peer]!.guess), committed });
      node.after('20ms', 'sendEntries');
    },
  },
  on: {
    command(state, { command }, _client, node) {
      if (state.role !== 'leader') return;
      state.log.push({ term: state.term, command });
      save(state, node);
    },
    voteForMe(state, { term, length, lastTerm }, candidate, node) {
      followTerm(state, term, node);
      if (term < state.term || (state.votedFor !== null && state.votedFor !== candidate)) return;
      if (!mayVoteFor(state.log, length, lastTerm)) return;
      state.votedFor = candidate;
      save(state, node);
      node.sendWhenDurable(candidate, { type: 'vote', term });
      waitForLeader(state, node);
    },
    vote(state, { term }, voter, node) {
      if (term !== state.term || state.role !== 'candidate') return;
      if (!state.votes.includes(voter)) state.votes.push(voter);
      if (state.votes.length < node.majority) return;
      state.role = 'leader';
      // Start by assuming that every log matches. The replies will correct the guess.
      for (const peer of node.peers) state.followers[peer] = { known: 0, guess: state.log.length };
      node.cancelTimer(state.timer);
      node.after(0, 'sendEntries');
    },
    append(state, { term, part, committed }, leader, node) {
      followTerm(state, term, node);
      if (term < state.term) return;
      state.role = 'follower';
      waitForLeader(state, node);
      const isSame = store(state.log, part);
      const length = isSame ? part.before + part.entries.length : Math.min(part.before - 1, state.log.length);
      if (part.entries.length > 0) save(state, node);
      if (isSame) state.committed = Math.max(state.committed, committed);
      node.sendWhenDurable(leader, { type: 'reply', term, isSame, length });
    },
    reply(state, { term, isSame, length }, from, node) {
      followTerm(state, term, node);
      if (term < state.term || state.role !== 'leader') return;
      learn(state.followers[from]!, isSame, length);
      commit(state, node);
    },
  },
});
