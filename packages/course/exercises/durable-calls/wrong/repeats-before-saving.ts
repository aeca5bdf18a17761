// VIOLATES no number is given twice
// HOLE 2
const known = state.answers[client];
if (known !== undefined && request <= known.request) {
  node.send(client, { type: 'number', ...known });
  return;
}
// END 2
