/** Raft from the previous exercises, extended to serve a store's clients. This file is complete. */
import { MILLISECOND, program, type Node, type NodeId, type StoreRequest } from 'barksim';
import { append, install, lengthOf, lengthToTry, partAfter, termAt, type Log, type Part } from './log.ts';
import { compact, execute, goesThroughLog, type Store } from './store.ts';

export type Message =
  | StoreRequest
  | { type: 'answer'; id: number; result: string | null }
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
  log: Log;
  /** The number of entries that are committed and executed. */
  committed: number;
  /** The result of executing the committed entries. */
  store: Store;
  /** The leader's view of each follower's log. */
  followers: Record<NodeId, { known: number; guess: number }>;
}

//< replicated-log/raft.ts: diskOf, save, waitForLeader, followTerm

/** Executes the entries up to number `length`. The leader answers the clients. */
function commit(state: State, length: number, node: Node<Message>): void {
  const { log, store, role } = state;
  while (state.committed < length) {
    const entry = log.entries[state.committed - log.snapshot.length];
    state.committed += 1;
    if (entry === undefined) throw new Error(`entry ${state.committed} is neither in the log nor in the snapshot`);
    if (entry.command === null) continue;
    const { client, request } = entry.command;
    const result = execute(store, client, request);
    if (role === 'leader') node.send(client, { type: 'answer', id: request.id, result });
  }
  compact(log, store, state.committed);
}

function serve(state: State, request: StoreRequest, client: NodeId, node: Node<Message>): void {
  if (state.role !== 'leader') return;
  if (goesThroughLog(request)) {
    state.log.entries.push({ term: state.term, command: { client, request } });
    save(state, node);
  } else {
    node.send(client, { type: 'answer', id: request.id, result: execute(state.store, client, request) });
  }
}

export const server = program<State, Message>({
  start(node: Node<Message>): State {
    const saved = diskOf(node).read() ?? {
      term: 0,
      votedFor: null,
      log: { snapshot: { length: 0, lastTerm: 0, store: { values: {}, lastPut: {} } }, entries: [] },
    };
    const { length, store } = saved.log.snapshot;
    const state: State = {
      role: 'follower',
      votes: [],
      timer: 0,
      committed: length,
      store: structuredClone(store),
      followers: {},
      ...saved,
    };
    waitForLeader(state, node);
    return state;
  },
  timers: {
    noLeader(state, node) {
      Object.assign(state, { role: 'candidate', term: state.term + 1, votedFor: node.id, votes: [node.id] });
      save(state, node);
      const length = lengthOf(state.log);
      const lastTerm = termAt(state.log, length);
      node.sendWhenDurable(node.peers, { type: 'voteForMe', term: state.term, length, lastTerm });
      waitForLeader(state, node);
    },
    //< replicated-log/raft.ts: sendEntries
  },
  on: {
    get: serve,
    put: serve,
    voteForMe(state, { term, length, lastTerm }, candidate, node) {
      followTerm(state, term, node);
      if (term < state.term || (state.votedFor !== null && state.votedFor !== candidate)) return;
      const ownLength = lengthOf(state.log);
      const ownLastTerm = termAt(state.log, ownLength);
      if (lastTerm < ownLastTerm || (lastTerm === ownLastTerm && length < ownLength)) return;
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
      for (const peer of node.peers) state.followers[peer] = { known: 0, guess: lengthOf(state.log) };
      state.log.entries.push({ term, command: null });
      save(state, node);
      node.cancelTimer(state.timer);
      node.after(0, 'sendEntries');
    },
    append(state, { term, part, committed }, leader, node) {
      followTerm(state, term, node);
      if (term < state.term) return;
      state.role = 'follower';
      waitForLeader(state, node);
      const { snapshot, before, entries } = part;
      if (snapshot !== null && snapshot.length > state.committed) {
        install(state.log, snapshot);
        state.committed = snapshot.length;
        state.store = structuredClone(snapshot.store);
      }
      const isSame = append(state.log, state.committed, part);
      const length = isSame ? before + entries.length : lengthToTry(state.log, state.committed, before);
      if (snapshot !== null || entries.length > 0) save(state, node);
      if (isSame) commit(state, committed, node);
      node.sendWhenDurable(leader, { type: 'reply', term, isSame, length });
    },
    reply(state, { term, isSame, length }, from, node) {
      followTerm(state, term, node);
      if (term < state.term || state.role !== 'leader') return;
      const follower = state.followers[from]!;
      if (isSame) follower.known = Math.max(follower.known, length);
      follower.guess = Math.max(follower.known, length);
      const lengths = [lengthOf(state.log), ...Object.values(state.followers).map(({ known }) => known)];
      const majority = lengths.toSorted((a, b) => b - a)[node.majority - 1]!;
      if (termAt(state.log, majority) === term) commit(state, majority, node);
    },
  },
});
