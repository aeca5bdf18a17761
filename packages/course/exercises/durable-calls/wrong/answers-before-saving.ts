// VIOLATES no number is given twice
// HOLE 3
state.answers[client] = { request, number: state.last };
node.disk.cell('book').write(state);
node.send(client, { type: 'number', request, number: state.last });
// END 3
