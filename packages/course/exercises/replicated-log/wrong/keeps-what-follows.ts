// VIOLATES raft/match-index
// HOLE 3
log[before + at] = entry;
// END 3
