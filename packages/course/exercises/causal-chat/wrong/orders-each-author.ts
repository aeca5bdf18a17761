// VIOLATES no answer before its question
// HOLE 3
return clock[post.author]! >= post.clock[post.author]!;
// END 3
