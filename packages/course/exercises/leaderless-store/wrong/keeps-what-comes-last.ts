// VIOLATES linearizable
// INSTEAD OF const isNew = isNewer(copy, state.copies[key] ?? NOTHING);
const isNew = copy.value !== null;
// END
