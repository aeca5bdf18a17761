// VIOLATES all masters come to the same result
// HOLE 2
const answer = handle(state.files, request, client, node.clock.wall());
if (answer !== null && state.role === 'leader') node.send(client, answer);
// END 2
