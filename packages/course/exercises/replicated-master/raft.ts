/** Raft from the earlier exercises, running on three masters. Each one calls `execute` for every committed command. */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';
import type { File, Message as BarkFsMessage, Request } from './barkfs.ts';
import { committedLength, learn, lengthToTry, mayVoteFor, partAfter, store, termAt } from './log.ts';
import type { Entry, Follower, Part } from './log.ts';

/** A client request, as stored in the log. */
export interface Command {
  request: Request;
  client: NodeId;
  /** When the leader received the request, by its own clock. */
  atMicros: number;
}

export type Message =
  | BarkFsMessage
  | { type: 'voteForMe'; term: number; length: number; lastTerm: number }
  | { type: 'vote'; term: number }
  | { type: 'append'; term: number; part: Part; committed: number }
  | { type: 'reply'; term: number; isSame: boolean; length: number };

export interface State {
  role: 'follower' | 'candidate' | 'leader';
  term: number;
  votedFor: NodeId | null;
  votes: NodeId[];
  timer: number;
  log: Entry[];
  committed: number;
  followers: Record<NodeId, Follower>;
  /** The number of entries that this master has executed, and the resulting state. Both are lost in a crash. */
  executed: number;
  files: Record<string, File>;
}

/** The two handlers that `master.ts` provides. */
export interface Master {
  /** Runs on every master that receives a client request. */
  request(state: State, request: Request, client: NodeId, node: Node<Message>): void;
  /** Runs on every master for each committed command, in log order. */
  execute(state: State, command: Command, node: Node<Message>): void;
}

//< replicated-log/raft.ts: diskOf, save, waitForLeader, followTerm

/** Appends a command to the leader's log. */
export function addToLog(state: State, command: Command | null, node: Node<Message>): void {
  state.log.push({ term: state.term, command });
  save(state, node);
}

export const createServer = ({ request, execute }: Master) => {
  function commit(state: State, length: number, node: Node<Message>): void {
    state.committed = Math.max(state.committed, length);
    while (state.executed < state.committed) {
      const { command } = state.log[state.executed]!;
      state.executed += 1;
      if (command !== null) execute(state, command, node);
    }
  }
  return program<State, Message>({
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
        executed: 0,
        files: {},
        ...diskOf(node).read(),
      };
      waitForLeader(state, node);
      return state;
    },
    //< replicated-log/raft.ts: timers
    on: {
      open: request,
      commit: request,
      //< replicated-log/raft.ts: voteForMe
      vote(state, { term }, voter, node) {
        if (term !== state.term || state.role !== 'candidate') return;
        if (!state.votes.includes(voter)) state.votes.push(voter);
        if (state.votes.length < node.majority) return;
        state.role = 'leader';
        for (const peer of node.peers) state.followers[peer] = { known: 0, guess: state.log.length };
        // Entries from earlier terms only commit along with an entry from this term, so add one now.
        addToLog(state, null, node);
        node.cancelTimer(state.timer);
        node.after(0, 'sendEntries');
      },
      append(state, { term, part, committed }, leader, node) {
        followTerm(state, term, node);
        if (term < state.term) return;
        state.role = 'follower';
        waitForLeader(state, node);
        const isSame = store(state.log, part);
        const length = isSame ? part.before + part.entries.length : lengthToTry(state.log, part.before);
        if (part.entries.length > 0) save(state, node);
        if (isSame) commit(state, Math.min(committed, length), node);
        node.sendWhenDurable(leader, { type: 'reply', term, isSame, length });
      },
      reply(state, { term, isSame, length }, from, node) {
        followTerm(state, term, node);
        if (term < state.term || state.role !== 'leader') return;
        learn(state.followers[from]!, isSame, length);
        const lengths = [state.log.length, ...Object.values(state.followers).map(({ known }) => known)];
        commit(state, committedLength(state.log, term, lengths), node);
      },
    },
  });
};
