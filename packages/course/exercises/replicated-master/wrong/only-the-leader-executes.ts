// VIOLATES all masters come to the same result
// HOLE 2
if (state.role !== 'leader') return;
const answer = handle(state.files, request, client, atMicros);
if (answer !== null) node.send(client, answer);
// END 2
