// VIOLATES clients make progress
// HOLE 2
if (current === state.mark) enter(state, node);
// END 2
