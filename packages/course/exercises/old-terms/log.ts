/** Log replication: our solution to the previous exercise. */

//< replicated-log/log.ts: Entry, Part, Follower, termAt, partAfter, mayVoteFor, store, learn
