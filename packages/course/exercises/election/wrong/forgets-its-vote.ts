// VIOLATES a term has one leader
// HOLE 2
state.term = 0;
// END 2
