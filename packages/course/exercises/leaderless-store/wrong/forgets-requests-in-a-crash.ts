// VIOLATES linearizable
// INSTEAD OF diskOf(node).write({ copies, lastIds });
diskOf(node).write({ copies, lastIds: {} });
// END
