// VIOLATES each client gets an answer
// HOLE 1
const isKnown = state.log.some(({ command }) => command?.client === client);
if (!isKnown) addToLog(state, { request, client, atMicros: node.clock.wall() }, node);
// END 1
