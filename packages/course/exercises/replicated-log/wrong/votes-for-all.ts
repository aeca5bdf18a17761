// VIOLATES raft/leader-completeness
// HOLE 1
return true;
// END 1
