// VIOLATES ten jobs are not too many
// HOLE 2
if (state.free.length > 0) state.waiting.push(job);
else node.send(client, { type: 'busy', job });
// END 2
