// VIOLATES raft/match-index
// HOLE 4
follower.known = Math.max(follower.known, length);
follower.guess = follower.known;
// END 4
