// VIOLATES raft/committed-on-quorum
// HOLE 3
log[before + at] = entry;
// END 3
