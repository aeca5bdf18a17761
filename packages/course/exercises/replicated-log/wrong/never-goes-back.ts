// VIOLATES all nodes commit new commands
// HOLE 4
if (!isSame) return;
follower.known = Math.max(follower.known, length);
follower.guess = follower.known;
// END 4
