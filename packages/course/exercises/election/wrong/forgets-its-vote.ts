// VIOLATES raft/elected-by-quorum
// HOLE 2
state.term = 0;
// END 2
