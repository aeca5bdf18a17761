// VIOLATES no job is done twice
// HOLE 1
for (const job of state.waiting) {
  const worker = state.free.shift();
  if (worker !== undefined) node.send(worker, { type: 'job', job });
}
// END 1
// HOLE 3
state.waiting = state.waiting.filter((other) => other !== job);
state.free.push(worker);
// END 3
