// VIOLATES everybody knows everything
// HOLE 4
state.outbox[from] = [];
// END 4
