// VIOLATES one client is inside
// HOLE 2
if (result.hasChanged) enter(state, node);
// END 2
