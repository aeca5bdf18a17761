// VIOLATES a follower has what the leader knows for certain
// HOLE 4
follower.known = length;
follower.guess = length;
// END 4
