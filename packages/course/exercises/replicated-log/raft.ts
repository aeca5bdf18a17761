/**
 * Five nodes keep the same log. This file is complete: elections as in the last exercise, messages, and the disk. It asks
 * `log.ts` what to do with the log.
 */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';
import { mayVoteFor, learn, partAfter, store, termAt, type Entry, type Follower, type Part } from './log.ts';

export type Message =
  | { type: 'command'; command: string }
  | { type: 'voteForMe'; term: number; length: number; lastTerm: number }
  | { type: 'vote'; term: number }
  /** The end of the leader's log. Without entries, it is a heartbeat. */
  | { type: 'append'; term: number; part: Part; committed: number }
  /** The first `length` entries of the follower are the same as the leader's, or at most these can be. */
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
  /** A leader's knowledge of the other logs. */
  followers: Record<NodeId, Follower>;
}

const diskOf = (node: Node) => node.disk.cell<Pick<State, 'term' | 'votedFor' | 'log'>>('raft');

/** Real systems only write what has changed. */
function save({ term, votedFor, log }: State, node: Node<Message>): void {
  diskOf(node).write({ term, votedFor, log });
}

function waitForLeader(state: State, node: Node<Message>): void {
  node.cancelTimer(state.timer);
  state.timer = node.after(node.random.int(80, 160) * MILLISECOND, 'noLeader');
}

function followTerm(state: State, term: number, node: Node<Message>): void {
  if (term <= state.term) return;
  // All others wait already. A candidate with an old log would keep them from their own elections if they started again.
  if (state.role === 'leader') waitForLeader(state, node);
  Object.assign(state, { role: 'follower', term, votedFor: null });
  save(state, node);
}

/** An entry is committed when a majority has it. Almost always: the next exercise is about the exception. */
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
      // The leader counts itself when it commits. So its own entries must be on its disk before others reply.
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
      // The leader hopes that all logs are the same, and finds out.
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
