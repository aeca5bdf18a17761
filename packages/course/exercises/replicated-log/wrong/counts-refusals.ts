// VIOLATES raft/match-index
// HOLE 4
follower.known = length;
follower.guess = length;
// END 4
