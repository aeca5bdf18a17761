// VIOLATES a quick writer does not lose its line
// HOLE 1
file.writer = null;
// END 1
