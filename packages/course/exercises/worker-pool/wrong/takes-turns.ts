// VIOLATES each answer comes within 100 ms
// HOLE 1
for (const job of state.waiting) {
  const next = state.free.shift()!;
  state.free.push(next);
  node.send(next, { type: 'job', job });
}
state.waiting = [];
// END 1
// HOLE 3
// END 3
