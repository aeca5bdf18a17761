// VIOLATES all nodes commit new commands
// HOLE 1
return lastTerm > termAt(log, log.length);
// END 1
