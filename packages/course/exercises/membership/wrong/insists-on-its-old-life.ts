// VIOLATES members know who is alive
// HOLE 4
if (!isAlive(state.lives[node.id]!)) state.lives[node.id] = 0;
// END 4
