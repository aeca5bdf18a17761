// VIOLATES each job has an answer
// HOLE 2
if (state.waiting.length < 10) state.waiting.push(job);
// END 2
