/** Log replication and the commit rule: our solutions to earlier exercises. */
import type { Command } from './raft.ts';

export interface Entry {
  /** The term in which a leader added the entry. */
  term: number;
  /** Null for a new leader's first entry. */
  command: Command | null;
}

//< replicated-log/log.ts: Part, Follower, termAt, partAfter, mayVoteFor, store, learn

//< old-terms/terms.ts: committedLength, lengthToTry
