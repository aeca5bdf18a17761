// VIOLATES no number is left out
// HOLE 1
book.last = node.disk.cell<number>('last').read() ?? 0;
// END 1
// HOLE 3
state.answers[client] = { request, number: state.last };
node.disk.cell('last').write(state.last);
node.sendWhenDurable(client, { type: 'number', request, number: state.last });
// END 3
