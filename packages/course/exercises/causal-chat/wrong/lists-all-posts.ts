// VIOLATES a post carries one number for each member
// HOLE 1
const clock = state.clock.flatMap((posts, member) => Array.from({ length: posts }, (_, at) => 100 * member + at));
// END 1
// HOLE 3
return post.clock.every((seen) => clock[Math.floor(seen / 100)]! > seen % 100);
// END 3
