// VIOLATES no number is given twice
// HOLE 2
if (request <= (state.answers[client]?.request ?? 0)) {
  node.sendWhenDurable(client, { type: 'number', request, number: state.last });
  return;
}
// END 2
