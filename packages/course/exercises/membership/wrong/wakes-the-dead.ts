// VIOLATES members know who is alive
// HOLE 3
lives[target]! += 1;
// END 3
