// VIOLATES each answer comes within 100 ms
// HOLE 2
state.waiting.push(job);
// END 2
