/** How the logs become the same, and what is committed: our solutions of earlier exercises. */
import type { Command } from './raft.ts';

export interface Entry {
  /** The term of the leader that has added the entry. */
  term: number;
  /** Null for the entry with which a leader begins its term. */
  command: Command | null;
}

//< replicated-log/log.ts: Part, Follower, termAt, partAfter, mayVoteFor, store, learn

//< old-terms/terms.ts: committedLength, lengthToTry
