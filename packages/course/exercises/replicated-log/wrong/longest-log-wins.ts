// VIOLATES committed entries are the same everywhere, and stay
// HOLE 1
return length >= log.length;
// END 1
