// VIOLATES raft/match-index
// HOLE 3
log.splice(before + at, Infinity, entry);
// END 3
