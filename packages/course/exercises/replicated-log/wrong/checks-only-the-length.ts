// VIOLATES raft/match-index
// HOLE 2
if (before > log.length) return false;
// END 2
