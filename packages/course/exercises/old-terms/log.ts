/** How the logs become the same: our solution of the last exercise. */

//< replicated-log/log.ts: Entry, Part, Follower, termAt, partAfter, mayVoteFor, store, learn
