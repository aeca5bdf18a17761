// VIOLATES each answer is true
// HOLE 2
if (state.waiting.length >= 10) node.send(client, { type: 'busy', job });
state.waiting.push(job);
// END 2
