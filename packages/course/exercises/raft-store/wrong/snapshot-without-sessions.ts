// VIOLATES linearizable
// HOLE 3
if (log.entries.length < 15) return;
const lastTerm = termAt(log, executed);
log.entries.splice(0, executed - log.snapshot.length);
log.snapshot = { length: executed, lastTerm, store: { values: structuredClone(store.values), lastPut: {} } };
// END 3
