// VIOLATES all masters come to the same result
// HOLE 1
const isKnown = state.log.some(({ command }) => command?.client === client && command.request.id === request.id);
if (isKnown) return;
addToLog(state, { request, client, atMicros: node.clock.wall() }, node);
const answer = handle(state.files, request, client, node.clock.wall());
if (answer !== null) node.send(client, answer);
// END 1
// HOLE 2
if (state.role !== 'leader') handle(state.files, request, client, atMicros);
// END 2
