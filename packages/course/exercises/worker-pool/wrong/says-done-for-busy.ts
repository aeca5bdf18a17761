// VIOLATES each answer is true
// HOLE 2
if (state.waiting.length < 10) state.waiting.push(job);
else node.send(client, { type: 'done', job });
// END 2
