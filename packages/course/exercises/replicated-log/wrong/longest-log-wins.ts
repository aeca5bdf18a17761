// VIOLATES raft/leader-completeness
// HOLE 1
return length >= log.length;
// END 1
