// VIOLATES one client is inside
// HOLE 1
state.mark = node.name;
// END 1
// HOLE 2
if (current === state.mark) enter(state, node);
// END 2
