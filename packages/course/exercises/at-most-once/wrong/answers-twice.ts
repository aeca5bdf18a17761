// VIOLATES two messages are enough for a request
// HOLE 2
if (request > (state.lastRequest[from] ?? 0)) {
  state.counter += 1;
  state.lastRequest[from] = request;
}
node.send(from, { type: 'done', request });
// END 2
