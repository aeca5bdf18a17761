// VIOLATES a request costs one sync
// HOLE 3
state.answers[client] = { request, number: state.last };
node.disk.cell('backup').write(state);
node.disk.sync();
node.disk.cell('book').write(state);
node.sendWhenDurable(client, { type: 'number', request, number: state.last });
// END 3
