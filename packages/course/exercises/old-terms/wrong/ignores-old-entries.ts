// VIOLATES all nodes commit new commands
// HOLE 1
return log.slice(0, length).every((entry) => entry.term === term) ? length : 0;
// END 1
