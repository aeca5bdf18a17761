// VIOLATES clients make progress
// HOLE 3
if (log.entries.length < 15) return;
log.snapshot = { length: executed, lastTerm: termAt(log, executed), store: structuredClone(store) };
log.entries = [];
// END 3
