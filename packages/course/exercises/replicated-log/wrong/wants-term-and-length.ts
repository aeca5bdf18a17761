// VIOLATES all nodes commit new commands
// HOLE 1
if (lastTerm < termAt(log, log.length)) return false;
return length >= log.length;
// END 1
