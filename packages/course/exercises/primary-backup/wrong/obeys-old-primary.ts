// VIOLATES linearizable
// HOLE 2
if (view > state.view.number) return;
// END 2
