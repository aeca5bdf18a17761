// VIOLATES a follower has what the leader knows for certain
// HOLE 3
log.splice(before + at, Infinity, entry);
// END 3
