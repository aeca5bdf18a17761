// VIOLATES committed entries are the same everywhere, and stay
// HOLE 2
if (before > log.length) return false;
// END 2
