// VIOLATES each text has an echo
// HOLE 1
if (state.memory !== null) return;
state.memory = { client, text };
node.after('5ms', 'answer', { client, text });
// END 1
// HOLE 2
state.memory = null;
node.send(data.client, { type: 'echo', text: data.text });
// END 2
