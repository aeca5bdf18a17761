/** Three nodes replicate a log, as in the previous exercise. This file is complete. The holes are in `terms.ts`. */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';
import { mayVoteFor, learn, partAfter, store, termAt, type Entry, type Follower, type Part } from './log.ts';
import { committedLength, lengthToTry } from './terms.ts';

//< replicated-log/raft.ts: Message, State, diskOf, save, waitForLeader, followTerm

export const server = program({
  //< replicated-log/raft.ts: start, timers
  on: {
    //< replicated-log/raft.ts: command, voteForMe, vote
    append(state, { term, part, committed }, leader, node) {
      followTerm(state, term, node);
      if (term < state.term) return;
      state.role = 'follower';
      waitForLeader(state, node);
      const isSame = store(state.log, part);
      const length = isSame ? part.before + part.entries.length : lengthToTry(state.log, part.before);
      if (part.entries.length > 0) save(state, node);
      if (isSame) state.committed = Math.max(state.committed, committed);
      node.sendWhenDurable(leader, { type: 'reply', term, isSame, length });
    },
    reply(state, { term, isSame, length }, from, node) {
      followTerm(state, term, node);
      if (term < state.term || state.role !== 'leader') return;
      learn(state.followers[from]!, isSame, length);
      const lengths = [state.log.length, ...Object.values(state.followers).map(({ known }) => known)];
      state.committed = Math.max(state.committed, committedLength(state.log, term, lengths));
    },
  },
});
