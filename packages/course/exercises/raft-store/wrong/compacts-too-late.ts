// VIOLATES the log has at most 20 entries
// HOLE 3
if (log.entries.length < 30) return;
const lastTerm = termAt(log, executed);
log.entries.splice(0, executed - log.snapshot.length);
log.snapshot = { length: executed, lastTerm, store: structuredClone(store) };
// END 3
