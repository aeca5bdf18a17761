// VIOLATES the leader sends each entry once to each follower
// HOLE 4
if (isSame) follower.known = Math.max(follower.known, length);
else follower.guess = length;
// END 4
