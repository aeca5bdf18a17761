// VIOLATES raft/leader-completeness
// HOLE 1
return length;
// END 1
