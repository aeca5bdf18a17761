// VIOLATES each client hears its own words
// HOLE 1
state.memory = { client, text };
node.after('5ms', 'answer', { client, text });
// END 1
// HOLE 2
node.send(data.client, { type: 'echo', text: state.memory!.text });
// END 2
