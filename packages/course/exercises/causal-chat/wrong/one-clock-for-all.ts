// VIOLATES no answer before its question
// HOLE 1
const clock = [Math.max(...state.clock)];
// END 1
// HOLE 3
return post.clock[0]! <= Math.max(...clock);
// END 3
