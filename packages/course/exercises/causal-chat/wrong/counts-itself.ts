// VIOLATES everybody sees each post once
// HOLE 1
const clock = [...state.clock];
clock[node.id]! += 1;
// END 1
