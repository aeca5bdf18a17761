// VIOLATES a follower has what the leader knows for certain
// HOLE 3
log[before + at] = entry;
// END 3
