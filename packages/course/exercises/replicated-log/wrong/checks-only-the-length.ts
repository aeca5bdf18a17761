// VIOLATES raft/state-machine-safety
// HOLE 2
if (before > log.length) return false;
// END 2
