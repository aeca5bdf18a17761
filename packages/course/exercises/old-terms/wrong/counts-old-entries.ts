// VIOLATES committed entries are the same everywhere, and stay
// HOLE 1
return length;
// END 1
