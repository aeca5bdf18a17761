// VIOLATES no number is left out
// HOLE 2
// END 2
