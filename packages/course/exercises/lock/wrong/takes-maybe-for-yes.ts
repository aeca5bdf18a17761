// VIOLATES one client is inside
// HOLE 2
if (result.hasChanged || current !== null) enter(state, node);
// END 2
