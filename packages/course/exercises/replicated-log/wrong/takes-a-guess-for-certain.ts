// VIOLATES a follower has what the leader knows for certain
// HOLE 4
follower.known = Math.max(follower.known, length);
follower.guess = follower.known;
// END 4
